# Variant of rack-outage-second-rack.yaml with one input changed: there is no second rack.
#
# No design meets the objective. The plan names the obstacle and the objective that could be met instead.
title: What can be promised from a single rack?
state: stateless
node: {failures: {hardware: {life: {exponential: 10000y}, repair: {exponential: 6h}}}}
detection: immediate
takeover: immediate
coverage: 100%
sites:
  - {name: left, kind: rack, nodes: 1, life: {exponential: 2y}, repair: {exponential: 4h}, detection: immediate, restart: immediate}
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: obstacle.excludes.0.objective, equals: availability}
  - {figure: obstacle.excludes.0.candidates, value: 2}
  - {figure: obstacle.relaxations.0.objective, equals: availability}
  - {figure: obstacle.relaxations.0.value, value: 0.9997719, within: 1e-6, source: "1 - 4 h/(2 y + 4 h)"}
