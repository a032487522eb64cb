# Variant of region-outage-rto-1h.yaml with one input changed: the service may be down for two days after a region failure.
#
# The region is nearly always back by then, and a backup covers the remaining cases.
title: What should the booking service run on if a lost region may cost two days?
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 48h}}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
