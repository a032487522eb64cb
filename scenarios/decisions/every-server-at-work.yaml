# Active-active or active-passive for a stateless search service? Either of two servers is enough, and downtime costs $2,000 a minute.
#
# Both designs cost 2 × $5,460 a year for servers and $4,000 for labor. Active-active adds a load balancer ($2,000), and
# active-passive adds cluster software (2 × $700). The extra $600 avoids failovers, which cause 1m 28s of downtime a year, or
# $2,924. The requests that reach a dead server until it is detected cost only about $220. Active-active is the expensive design
# only when software is licensed per active server, or when data must be kept consistent.
# Run: hasim plan scenarios/decisions/every-server-at-work.yaml
# Variants: data-kept-in-step.yaml, licensed-where-it-serves.yaml.
title: Active-active or active-passive for a stateless search service?
environment: none # compare only the clusters
needs:
  services: [{name: search, kind: stateless}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 16920}
