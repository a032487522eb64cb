# Variant of rack-outage-second-rack.yaml with one input changed: there is no second rack.
#
# No design meets the target. The plan names the obstacle and the availability that is achievable.
# Run: hasim plan scenarios/decisions/rack-outage-single-rack.yaml
title: Can a single rack reach 99.99% availability?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 10000y}, mttr: {exponential: 6h}}}}
detection: immediate
failover: immediate
coverage: 100%
sites:
  - {name: left, kind: rack, nodes: 1, mtbf: {exponential: 2y}, mttr: {exponential: 4h}, detection: immediate, restart: immediate}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {availability: 99.99%}
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: obstacle.excludes.0.objective, equals: availability}
  - {figure: obstacle.excludes.0.candidates, value: 2}
  - {figure: obstacle.relaxations.0.objective, equals: availability}
  - {figure: obstacle.relaxations.0.value, value: 0.9997696, within: 1e-6, source: "1 - 1.01 × 4 h/(2 y + 4 h), with a margin of 1%"}
