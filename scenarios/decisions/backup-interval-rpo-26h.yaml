# Variant of backup-interval-rpo-8h.yaml with one input changed: 26 hours of orders may be lost.
#
# A nightly backup that takes two hours is never older than that, so no setting has to change.
# Run: hasim plan scenarios/decisions/backup-interval-rpo-26h.yaml
title: Order entry with a 26-hour RPO
needs:
  services: [{name: order entry, kind: stateful}]
  objectives: {rto: 48h, rpo: 26h}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.id, equals: backup-and-restore/1/four-hour}
