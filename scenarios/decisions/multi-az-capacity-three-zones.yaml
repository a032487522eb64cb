# A load that needs six servers must survive the loss of any one of three zones.
#
# More zones need less spare capacity. A zone takes a third of the servers with it, so nine leave six. With two zones it takes
# twelve.
# Run: hasim plan scenarios/decisions/multi-az-capacity-three-zones.yaml
# Variant: multi-az-capacity-two-zones.yaml.
title: How many servers does it take to survive losing one of three zones?
nodes: 6
sites: [{name: a, kind: zone, nodes: 6}, {name: b, kind: zone, nodes: 0}, {name: c, kind: zone, nodes: 0}]
needs:
  services: [{kind: stateless, demand: 5500/s, capacityPerNode: 1000/s, maxUtilization: 100%}]
  objectives: {rto: {zone: 1min}}
  constraints: {architectures: [active-active], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 9}
