# Variant of every-server-at-work.yaml with one input changed: the software licence costs $20000 a year per active server.
#
# A standby needs no licence, so active-passive costs $20000 less. In this case active-active is the expensive design.
title: Should both servers of the search work, or one stand by, if each that serves needs a licence?
environment: none # compare only the clusters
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
