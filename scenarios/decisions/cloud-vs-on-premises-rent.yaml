# A pair for the customer database: two servers in the server room, or two cloud instances of the same size?
#
# Compare total costs, not machine prices: power, space and a repair contract on premises, storage volumes in the cloud, and
# failover software and staff time in both. At $4000 a year per instance, renting is cheaper, and a broken machine is replaced in
# minutes. From $4788 on it is more expensive. Enter the price of an instance that matches one of your servers.
# Variant: cloud-vs-on-premises-buy.yaml.
title: Rent the servers, or buy them?
environment: none # compare only the clusters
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
