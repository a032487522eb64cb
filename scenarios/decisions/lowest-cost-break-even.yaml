# Variant of lowest-cost-no-objectives.yaml with one input changed: downtime costs $351 an hour instead of $750.
#
# At this price both designs cost the same to within 0.25%. No price is known that precisely, so the plan reports a tie.
title: And where is it a tie?
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 24h}
crews: unlimited
needs:
  downtimeCost: $351/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.ties.0, equals: single/1}
