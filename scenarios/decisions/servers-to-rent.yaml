# A pair for the customer database: two servers in the computer room, or two rented ones of the same size?
#
# Teaches that the price of a machine decides only with all that comes with it: power, room and contract here, the volume there, the software
# that fails over, the hours of those who run it. Rented at $4000 a year the pair costs less, and a broken machine is replaced in minutes; from
# $4788 on it costs more. Say what an instance costs that carries what one of your servers does.
# Its twin: servers-to-buy.yaml.
title: Rent the servers, or buy them?
environment: none # to compare the clusters alone
needs:
  objectives: {availability: 99.99%}
  data: {size: 200GB}
  prices: [own-hardware, {like: cloud, instance: $4000/y}]
  constraints: {architectures: [active-passive], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.repairContract, equals: cloud-replace}
  - figure: recommendation.wouldChangeIf.2.value
    value: 4788
    within: 1e-3
    source: "a pair of one's own is $1576 a year dearer: half of that for each instance, beyond $4000"
