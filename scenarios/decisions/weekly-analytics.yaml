# Analytics jobs run once a week, and losing a few hours of their work does not matter.
#
# A job that can simply be rerun needs neither a standby nor a second site. A backup and a rebuild script are enough.
# Run: hasim plan scenarios/decisions/weekly-analytics.yaml
# Variant: analytics-rto-5min.yaml.
title: Weekly analytics jobs with a 48-hour RTO
needs:
  services: [{name: analytics, kind: batch}]
  objectives: {rto: 48h, rpo: 7d}
  backup: {every: 24h, takes: 2h}
  constraints: {repairContracts: [next-business-day]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.because.0.decides, equals: rto}
