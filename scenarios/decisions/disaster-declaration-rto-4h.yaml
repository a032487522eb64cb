# Variant of disaster-declaration-rto-75min.yaml with one input changed: the RTO is four hours.
#
# There is enough time to consult others before declaring the disaster.
title: What brings a booking service back in four hours if a person declares a disaster?
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 4h}, rpo: {region: 0s}}
  constraints: {architectures: [hot-standby], automaticSiteFailover: false, repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha+dr}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.candidate.settings, equals: "in 2 regions, synchronous copy"}
