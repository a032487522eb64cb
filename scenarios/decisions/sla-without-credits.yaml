# Variant of sla-credits.yaml with one input changed: customers get no SLA credits.
#
# The server has the same downtime, but it costs nothing.
title: Does a second server pay when customers are promised nothing?
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 24h}
crews: unlimited
needs:
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: none}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.because.0.decides, equals: cost}
