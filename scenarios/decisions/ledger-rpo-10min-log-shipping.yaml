# A ledger has an RTO of two days and an RPO of ten minutes.
#
# Data loss and downtime have different remedies. A backup that takes two hours is never recent enough, but a log shipped every
# five minutes is: at most 5 min + 10 s old. Log shipping costs $140 a year, and a standby with a replica over fifty times as much.
# Run: hasim plan scenarios/decisions/ledger-rpo-10min-log-shipping.yaml
# Variant: ledger-rto-5min.yaml.
title: Ledger with a 48-hour RTO and a 10-minute RPO
needs:
  services: [{name: ledger, kind: stateful}]
  objectives: {rto: 48h, rpo: 10min}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.settings, equals: logs shipped every 5 min}
  - figure: candidates.1.infrastructure
    value: $9780
    source: "12000/5 + 660 + 1200 for the server, 1200 for its contract, 12000/5 for the spare, 80 for the storage, 2 · 1.25 · 280 for the backups and their off-site copy, 140 for the logs, 10 hours of labor at 100"
