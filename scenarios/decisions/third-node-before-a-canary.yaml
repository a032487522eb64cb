# Variant of canary-before-a-third-node.yaml with one input changed: each machine fails every 30 days.
#
# Each machine is then down for 2 days in 32, and both together for 34 hours a year. A third machine saves 32 of those hours, five
# times as much as a canary at half the price. The canary still pays for itself, so the plan includes both.
# Run: hasim plan scenarios/decisions/third-node-before-a-canary.yaml
title: Should a web service on unreliable machines get a third node, or canary releases?
environment: cloud
changes: {deploys: 20/month, failureRate: 5%, rollback: 10min}
node: {failures: {hardware: {mtbf: 30d, mttr: {constant: 2d}}}}
needs:
  services: [{name: web, kind: stateless}]
  downtimeCost: $50/min
  constraints: {architectures: [active-active], maxNodes: 3}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 3}
  - {figure: recommendation.candidate.practices.0, equals: canary}
