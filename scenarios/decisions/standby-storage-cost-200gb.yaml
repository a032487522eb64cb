# Variant of standby-storage-cost-40tb.yaml with one input changed: the data size is 200 GB.
#
# The second copy costs $192 a year, and the standby pays for itself.
# Run: hasim plan scenarios/decisions/standby-storage-cost-200gb.yaml
title: Is a standby worth the storage for a second copy of 200 GB?
environment: none # compare only the clusters
architecture: active-passive
prices: cloud
repairContract: cloud-replace
replication: {mode: sync}
backup: {restore: {lognormal: {mean: 4h, sigma: 0.5}}} # from a snapshot that loads lazily, so the size does not matter
needs:
  objectives: {rpo: 26h}
  downtimeCost: $40k/h
  data: {size: 200GB}
  constraints: {architectures: [active-passive, backup-and-restore], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - figure: candidates.0.infrastructure
    value: $8342
    source: "2 · 0.2 · 960 for two copies of the data, 2 · (1683 + 96) for the instances with their volumes, 40 hours of labor at 100, 180 for the witness, 0.2 · 1.25 · (280 + 600) for the backups and their off-site copy"
