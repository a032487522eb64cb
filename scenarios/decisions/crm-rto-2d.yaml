# Variant of crm-rto-60s.yaml with one input changed: the CRM may be down for two days.
#
# A second server would save a few hours a year at most, at $50 each, which does not cover its cost.
# Run: hasim plan scenarios/decisions/crm-rto-2d.yaml
title: Internal CRM with a 48-hour RTO
failover: {lognormal: {mean: 20s, sigma: 0.4}}
needs:
  services: [{name: CRM, kind: stateful}]
  objectives: {rto: 48h, rpo: 26h}
  downtimeCost: $50/h
  data: {size: 500GB}
  backup: {every: 24h, takes: 2h}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.candidate.nodes, value: 1}
