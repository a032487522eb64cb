# Variant of rto-met-availability-missed.yaml with one input changed: the target is 99.96%, which the server exceeds.
#
# One server is then enough.
title: Is a server that is back the same day available enough for 99.96 %?
state: stateless
node: {failures: {hardware: {life: {exponential: 2y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 6h}
crews: 1
needs:
  objectives: {rto: 48h, availability: 99.96%}
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.strategy, equals: none}
