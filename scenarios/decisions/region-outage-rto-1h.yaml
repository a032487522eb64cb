# A booking service must survive the loss of a region.
#
# A second server in the same region does not help, and a restore takes too long. The plan therefore keeps a warm standby in a
# cloud, and a runbook lets the operator decide in time.
# Run: hasim plan scenarios/decisions/region-outage-rto-1h.yaml
# Variants: region-outage-single-site.yaml, region-outage-rto-2d.yaml.
title: Booking service with a 1-hour RTO for a region outage
needs:
  services: [{name: booking, kind: stateful}]
  objectives: {rto: {region: 1h}}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.disasterRecovery.strategy, equals: warm-standby}
  - {figure: recommendation.because.0.decides, equals: settings}
