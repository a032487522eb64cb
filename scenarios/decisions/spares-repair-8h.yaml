# Variant of spares-repair-2d.yaml with one input changed: a repair takes eight hours.
#
# A second server rarely fails in such a short time, so one spare is enough.
title: One spare or two, if repairs take eight hours?
node: {failures: {hardware: {life: {exponential: 1y}}}}
detection: immediate
takeover: immediate
coverage: 100%
repair: {exponential: 8h}
crews: 1
needs:
  services: [{name: shop service, kind: stateless, count: 5}]
  objectives: {availability: 99.99%}
  constraints: {architectures: [n+1, n+m]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: n+1}
  - {figure: recommendation.candidate.nodes, value: 6}
