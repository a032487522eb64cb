# A booking service must be back within six hours of losing its region, with at most a minute of data lost.
#
# A replica in a cloud is enough, with its servers off. A failover to it loses the last writes, so an operator decides, which takes
# 45 minutes on average. The data is already there, and the servers are started after the decision.
# Run: hasim plan scenarios/decisions/region-failover-manual.yaml
# Variant: region-failover-automatic.yaml.
title: Booking service with a 6-hour RTO for a lost region
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 6h}, rpo: {region: 1min}}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.scenario.recovery.strategy, equals: pilot-light}
