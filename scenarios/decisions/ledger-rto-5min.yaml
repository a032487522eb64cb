# Variant of ledger-rpo-10min-log-shipping.yaml with one input changed: the ledger must be back within five minutes.
#
# Log shipping does not speed up a restore. A standby with a synchronous replica takes over in time, and also loses no data.
# Run: hasim plan scenarios/decisions/ledger-rto-5min.yaml
title: Ledger with a 5-minute RTO and a 10-minute RPO
needs:
  services: [{name: ledger, kind: stateful}]
  objectives: {rto: 5min, rpo: 10min}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
