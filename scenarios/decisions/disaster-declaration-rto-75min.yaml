# A booking service must be back within 75 minutes of a region failure, and only an operator may declare the disaster.
#
# Human decisions are slow, but cheap to speed up. The on-call engineer takes 45 minutes on average to consult others and decide,
# or 15 with written criteria. Clients are redirected within a minute, and verification takes 20 minutes before users are let in.
# Run: hasim plan scenarios/decisions/disaster-declaration-rto-75min.yaml
# Variant: disaster-declaration-rto-4h.yaml.
title: Booking service with manual region failover and a 75-minute RTO
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 75min}, rpo: {region: 0s}}
  constraints: {architectures: [hot-standby], automaticSiteFailover: false, repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.candidate.settings, equals: "in 2 sites, synchronous copy, declared within 15 min by a written rule"}
