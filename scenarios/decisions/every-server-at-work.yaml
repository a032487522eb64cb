# A search service without data of its own, for which any of two servers is enough and a minute of downtime costs $2000.
#
# A pair costs the same whether both servers work or one stands by: 2 × $5160 a year, and $4000 of work. Both at work take a load balancer
# ($2000), one in reserve takes cluster software (2 × $700). For these $600 more nobody waits for a takeover, which is down for 1.46 min a
# year, $2924. That active-active is the dear one holds where its software is paid for on each server at work, or where its data has to be
# kept in step: see its twins, licensed-where-it-serves.yaml and data-kept-in-step.yaml.
title: Should both servers of the search work, or one stand by?
environment: none # to compare the clusters alone
needs:
  services: [{name: search, kind: stateless}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 16320}
