# Variant of every-server-at-work.yaml with one input changed: the service is stateful.
#
# Active-active servers must agree on each write, which takes a majority of three members. A primary with a standby does not. The
# pair costs $7,060 a year less than three members, which outweighs the cost of its extra downtime.
# Run: hasim plan scenarios/decisions/data-kept-in-step.yaml
title: Active-active or active-passive for a stateful search service?
environment: none # compare only the clusters
needs:
  services: [{name: search, kind: stateful}]
  objectives: {availability: 99.99%}
  downtimeCost: $2000/min
  constraints: {repairContracts: [four-hour]}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: options.0.infrastructure, value: 17360}
