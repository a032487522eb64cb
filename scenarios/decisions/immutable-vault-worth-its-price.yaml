# Is an immutable backup vault worth its price? The quote is $12,000 a year for copies kept 90 days.
#
# Ransomware strikes once in 20 years and goes unnoticed for an exponential time D with a mean of 10 days. The newest
# clean daily backup is then D + U days old, with U uniform on [0, 1], so with a retention of R days it has expired with
# probability q(R) = 10 (e^0.1 − 1) e^(−R/10): q(30) = 5.236%, q(60) = 0.261%, q(90) = 0.013%. Half of the attacks destroy
# the ordinary backups, so no clean copy is left with probability p = 0.5 + 0.5 q(R) without the vault, and q(90) with it.
# An incident costs p × ($2M + 20 days down) + (1 − p) × 2 days down, at $1,000 an hour, and there are
# 365.25 / (7305 + days down) of them a year. Each day of retention stores 2% of 2 TB, at $280 per TB and year.
#
#   option                  p        expected loss  price    total
#   30 days (today)         52.618%  $66,279        $336     $66,615
#   60 days                 50.130%  $63,263        $672     $63,935
#   90 days                 50.006%  $63,113        $1,008   $64,121
#   30 days and the vault   0.013%   $2,415         $12,336  $14,751
#
# The vault pays for itself up to a price of $12,000 + $63,935 − $14,751 = $61,184 a year.
# Run: hasim plan scenarios/decisions/immutable-vault-worth-its-price.yaml
# Variant: immutable-vault-too-expensive.yaml.
title: Order database with a quote of $12,000 a year for an immutable backup vault
environment: none
ransomware: {every: 20y, dwell: {exponential: 10d}, destroysBackups: 50%, restore: 2d, rebuild: 20d}
backup: {every: 24h, retention: 30d, dailyChange: 2%, reduction: 0%}
needs:
  data: {size: 2TB}
  downtimeCost: $1000/h
  dataValue: $2M
  dataLossCost: $0/h # the writes since the clean backup can be entered again
  immutableCopy: {price: $12000/y, retention: 90d}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: an immutable copy kept 90 d}
  - {figure: backupProtection.options.0.noCleanCopy, value: 52.618%, within: 1e-4}
  - {figure: backupProtection.options.0.expectedLoss, value: $66279, within: 1e-4}
  - {figure: backupProtection.threats.ransomware.expectedLoss.total, value: $2415, within: 1e-3}
  - {figure: backupProtection.wouldChangeIf.0.value, value: $61184, within: 1e-4}
