# Web servers handle 4000 requests a second, and the service may be degraded for one hour a month.
#
# Each server handles 1500, and the service counts as up while it answers 60% of the requests. This is the case for a limit on
# degraded time: two servers count as up but are always short of capacity. Three carry the full load and fall short only while one
# is being repaired, a few minutes a month.
# Run: hasim plan scenarios/decisions/web-tier-degraded-limit.yaml
# Variant: web-tier-degraded-allowed.yaml.
title: Web tier that may be degraded for one hour a month
scope: production
needs:
  services: [{name: web, kind: stateless, demand: 4000/s, capacityPerNode: 1500/s, minimum: 60%, maxUtilization: 100%}]
  objectives: {availability: 99.5%, degraded: 1h/month}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 3}
  - {figure: recommendation.because.0.decides, equals: degraded}
