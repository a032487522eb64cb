# Lost orders can be re-entered from the day's mail, but only up to eight hours of them.
#
# A setting is the cheapest thing to change. A nightly backup that takes two hours can be 26 hours old, and a second server would
# cost thousands a year. A backup every six hours is at most eight hours old and costs nothing extra.
# Run: hasim plan scenarios/decisions/backup-interval-rpo-8h.yaml
# Variant: backup-interval-rpo-26h.yaml.
title: Order entry with an 8-hour RPO
needs:
  services: [{name: order entry, kind: stateful}]
  objectives: {rto: 48h, rpo: 8h}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.settings, equals: a backup every 6 h}
  - {figure: recommendation.scenario.backup.every, equals: 6h}
