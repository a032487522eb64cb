# Variant of web-tier-degraded-limit.yaml with one input changed: there is no limit on degraded time.
#
# Two servers then carry the 60% that counts as up. Both are needed for that, so there is no redundancy and no high availability.
# Patching them stops the service for 24 hours a year, which this target allows.
# Run: hasim plan scenarios/decisions/web-tier-degraded-allowed.yaml
title: Web tier with no limit on degraded time
scope: production
needs:
  services: [{name: web, kind: stateless, demand: 4000/s, capacityPerNode: 1500/s, minimum: 60%, maxUtilization: 100%}]
  objectives: {availability: 99.5%}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
