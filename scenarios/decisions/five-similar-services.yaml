# Five similar services each fit on one server and must be back within two minutes.
#
# This is the case for N+1. A pair for each service takes ten servers, and one shared spare takes six. Two simultaneous server
# failures are too rare to justify a second spare. Regular drills make 99.5% of failovers succeed automatically; without them, the
# five services would miss the RTO one year in eight with any number of spares.
# Since downtime has a price, the plan also adds a recovery from a lost site.
# Run: hasim plan scenarios/decisions/five-similar-services.yaml
# Variant: one-similar-service.yaml.
title: Five similar services with a 2-minute RTO
coverage: 99.5%
needs:
  services: [{name: shop service, kind: stateful, count: 5}]
  objectives: {rto: 2min}
  downtimeCost: $50/min
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: n+1}
  - {figure: recommendation.candidate.nodes, value: 6}
