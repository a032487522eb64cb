# Variant of immutable-vault-worth-its-price.yaml with one input changed: the vault costs $70,000 a year.
#
# That is more than the $61,184 up to which it pays for itself. Keeping the backups for 60 days instead of 30 still does:
# it costs $336 a year, and lowers the expected loss from $66,279 to $63,263.
# Run: hasim plan scenarios/decisions/immutable-vault-too-expensive.yaml
title: Order database with a quote of $70,000 a year for an immutable backup vault
environment: none
ransomware: {every: 20y, dwell: {exponential: 10d}, destroysBackups: 50%, restore: 2d, rebuild: 20d}
backup: {every: 24h, retention: 30d, dailyChange: 2%, reduction: 0%}
needs:
  data: {size: 2TB}
  downtimeCost: $1000/h
  dataValue: $2M
  dataLossCost: $0/h # the writes since the clean backup can be entered again
  immutableCopy: {price: $70000/y, retention: 90d}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: backups kept 60 d}
  - {figure: backupProtection.options.0.noCleanCopy, value: 52.618%, within: 1e-4}
  - {figure: backupProtection.options.0.expectedLoss, value: $66279, within: 1e-4}
  - {figure: backupProtection.threats.ransomware.expectedLoss.total, value: $63263, within: 1e-4}
  - {figure: backupProtection.wouldChangeIf.0.value, value: $61184, within: 1e-4}
