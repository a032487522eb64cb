# Variant of existing-pair.yaml with one input changed: the existing system is a single server without a backup.
#
# The plan names what is missing: a backup and a procedure to rebuild from it. Recovery within two days needs no second server.
# Run: hasim plan scenarios/decisions/existing-single-server.yaml
title: Does our existing single server meet a 48-hour RTO?
needs:
  objectives: {rto: 48h}
  today: {architecture: single, repairContract: next-business-day}
  constraints: {repairContracts: [next-business-day], architectures: [single, backup-and-restore, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: options.0.is.1, equals: leastChange}
  - {figure: options.0.changes.0, equals: switch to backup-and-restore}
  - {figure: options.1.is.0, equals: today}
  - {figure: options.1.objectives.0.verdict, equals: missed}
