# Forty terabytes in the cloud: a standby needs its own copy, on storage that costs $0.08 per GB and month.
#
# Storage is often the main cost of a second server. Here the copy costs more per year than all the downtime of rebuilding a
# single server from its backup.
# Run: hasim plan scenarios/decisions/standby-storage-cost-40tb.yaml
# Variant: standby-storage-cost-200gb.yaml.
title: Is a standby worth the storage for a second copy of 40 TB?
environment: none # compare only the clusters
architecture: active-passive
prices: cloud
repairContract: cloud-replace
replication: {mode: sync}
backup: {restore: {lognormal: {mean: 4h, sigma: 0.5}}} # from a snapshot that loads lazily, so the size does not matter
needs:
  objectives: {rpo: 26h}
  downtimeCost: $40k/h
  data: {size: 40TB}
  constraints: {architectures: [active-passive, backup-and-restore], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - figure: candidates.0.infrastructure
    value: $85319
    source: "40 · (960 + 1.25 · (280 + 600)) for the data, its backup and the off-site copy, 140 for the logs, 1683 + 96 for an instance with its volume, 10 hours of labor at 100"
