# Analyses that run once a week; losing a few hours of them is no loss.
#
# Teaches that a job which can simply be run again needs neither standby nor second site: a backup and a script are enough.
# Its twin: analytics-for-the-trading-floor.yaml.
title: What should the weekly analytics run on?
needs:
  services: [{name: analytics, kind: batch}]
  objectives: {rto: 48h, rpo: 7d}
  backup: {every: 24h, takes: 2h}
  constraints: {repairContracts: [next-business-day]}
expect:
  - {figure: recommendation.strategy, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.because.0.decides, equals: rto}
