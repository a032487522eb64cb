# Variant of five-similar-services.yaml with one input changed: there is one service instead of five.
#
# A spare for a single server is an active-passive pair.
# Since downtime has a price, the plan also adds a recovery from a lost site.
# Run: hasim plan scenarios/decisions/one-similar-service.yaml
title: One service with a 2-minute RTO
coverage: 99.5%
needs:
  services: [{name: shop service, kind: stateful, count: 1}]
  objectives: {rto: 2min}
  downtimeCost: $50/min
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
