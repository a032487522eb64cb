# Forty terabytes in the cloud: a standby needs its own copy, on storage that costs $0.08 per GB and month.
#
# Storage is often the main cost of a second server. Here the copy costs more per year than all the downtime of rebuilding a
# single server from its backup.
# Variant: standby-storage-cost-200gb.yaml.
title: Is a standby worth a second copy of forty terabytes?
environment: none # compare only the clusters
architecture: active-passive
prices: cloud
repairContract: cloud-replace
replication: {mode: sync}
needs:
  objectives: {rpo: 26h}
  downtimeCost: $40k/h
  data: {size: 40TB}
  constraints: {architectures: [active-passive, backup-and-restore], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - figure: candidates.0.infrastructure
    value: $53379
    source: "40 · (960 + 280) for the data and its backup, 1683 + 96 for an instance with its volume, 20 hours at 100"
