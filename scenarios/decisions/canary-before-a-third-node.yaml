# A web service on two rented machines that each fail once a year, with a deploy every working day and downtime at $50 a minute.
#
# One deploy in twenty takes the service down, 12 a year. Each takes 30 minutes to detect and 10 to roll back, 8 hours in total. A
# canary stops four in five, which saves $19,200 and costs $6,000. Each machine is down for 2 days a year, and both together for
# 16 minutes, so a third machine would save $790 and cost $2,779.
# Run: hasim plan scenarios/decisions/canary-before-a-third-node.yaml
# Variant: third-node-before-a-canary.yaml.
title: Should the web service get a third node, or canary releases?
environment: cloud
changes: {deploys: 20/month, failureRate: 5%, rollback: 10min}
node: {failures: {hardware: {mtbf: 1y, mttr: {constant: 2d}}}}
needs:
  services: [{name: web, kind: stateless}]
  downtimeCost: $50/min
  constraints: {architectures: [active-active], maxNodes: 3}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.candidate.practices.0, equals: canary}
