# The twin of every-server-at-work.yaml with one input changed: the service keeps data.
#
# Two servers that both write would have to agree on each write, for which it takes a majority of three. One that writes and one that
# follows need not: the pair costs $6760 a year less than three members, which is more than its longer downtime costs.
title: Should both servers of the search work, or one stand by, if it keeps data?
environment: none # to compare the clusters alone
needs:
  services: [{name: search, kind: stateful}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 16340}
