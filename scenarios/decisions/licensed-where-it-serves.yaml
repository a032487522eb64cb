# The twin of every-server-at-work.yaml with one input changed: the software costs $20000 a year on each server that serves.
#
# A standby needs no licence of its own, so that a pair of which one stands by costs $20000 less. This is when active-active is the dear design.
title: Should both servers of the search work, or one stand by, if each that serves needs a licence?
environment: none # to compare the clusters alone
needs:
  services: [{name: search, kind: stateless}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  prices: [{like: own-hardware, servingLicence: $20k/y}]
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 35720}
