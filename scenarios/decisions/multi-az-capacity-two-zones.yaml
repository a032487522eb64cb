# Variant of multi-az-capacity-three-zones.yaml with one input changed: there are two zones.
#
# A zone takes half of the servers with it, so each zone needs all six.
# Run: hasim plan scenarios/decisions/multi-az-capacity-two-zones.yaml
title: How many servers does it take to survive losing one of two zones?
nodes: 6
sites: [{name: a, kind: zone, nodes: 6}, {name: b, kind: zone, nodes: 0}]
needs:
  services: [{kind: stateless, demand: 5500/s, capacityPerNode: 1000/s, maxUtilization: 100%}]
  objectives: {rto: {zone: 1min}}
  constraints: {architectures: [active-active], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 12}
