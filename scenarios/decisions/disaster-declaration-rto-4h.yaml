# Variant of disaster-declaration-rto-75min.yaml with one input changed: the RTO is four hours.
#
# There is enough time to consult others before declaring the disaster.
# Run: hasim plan scenarios/decisions/disaster-declaration-rto-4h.yaml
title: Booking service with manual region failover and a 4-hour RTO
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 4h}, rpo: {region: 0s}}
  constraints: {architectures: [hot-standby], automaticSiteFailover: false, repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.candidate.settings, equals: "in 2 sites, synchronous copy"}
