# Variant of region-outage-rto-1h.yaml with one input changed: the service may be down for two days after a region failure.
#
# That is enough to restore the backup in a cloud, but not to buy new hardware.
# Run: hasim plan scenarios/decisions/region-outage-rto-2d.yaml
title: Booking service with a 48-hour RTO for a region outage
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 48h}}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
