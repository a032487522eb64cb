# Variant of weekly-analytics.yaml with one input changed: users wait for the results, for five minutes at most.
#
# A backup cannot be restored in five minutes, so a standby takes over.
# Run: hasim plan scenarios/decisions/analytics-rto-5min.yaml
title: Analytics service with a 5-minute RTO
needs:
  services: [{name: analytics, kind: batch}]
  objectives: {rto: 5min, rpo: 7d}
  backup: {every: 24h, takes: 2h}
  constraints: {repairContracts: [next-business-day]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: rto}
