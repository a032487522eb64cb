# Variant of region-failover-manual.yaml with one input changed: the RTO is 15 minutes.
#
# No operator decides that fast. The standby must be running and take over by itself, which needs a witness at a third site.
# Run: hasim plan scenarios/decisions/region-failover-automatic.yaml
title: Booking service with a 15-minute RTO for a lost region
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 15min}, rpo: {region: 1min}}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.scenario.recovery.strategy, equals: warm-standby}
  - {figure: recommendation.scenario.recovery.declare, equals: automatic}
