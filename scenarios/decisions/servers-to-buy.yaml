# The twin of servers-to-rent.yaml with one input changed: a rented machine costs $6000 a year.
#
# Then the pair of one's own costs less, with all that comes with it.
title: Rent the servers, or buy them, if an instance costs half as much again?
environment: none # to compare the clusters alone
needs:
  objectives: {availability: 99.99%}
  data: {size: 200GB}
  prices: [own-hardware, {like: cloud, instance: $6000/y}]
  constraints: {architectures: [active-passive], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.repairContract, equals: next-business-day}
