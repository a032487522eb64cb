# A web service on two rented machines that each fail once a year, with a deploy every working day and downtime at $50 a minute.
#
# One deploy in twenty takes the service down, 12 a year. Each takes 30 minutes to notice and 10 to roll back, 8 hours in all.
# A canary stops four in five, and so saves $19,200 for $6,000. A machine is out for 2 days a year, so both are for 16 minutes:
# a third would save $790 for $2,779.
title: Should the web service get a third node, or canary releases?
environment: cloud
changes: {deploys: 20/month, failureRate: 5%, rollback: 10min}
node: {failures: {hardware: {life: 1y, repair: 2d}}}
needs:
  services: [{name: web, kind: stateless}]
  downtimeCost: $50/min
  constraints: {architectures: [active-active], maxNodes: 3}
expect:
  - {figure: recommendation.strategy, equals: ha+dr}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.candidate.practices.0, equals: canary}
