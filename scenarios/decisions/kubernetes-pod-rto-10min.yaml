# Variant of kubernetes-pod-rto-2min.yaml with one input changed: the RTO is ten minutes.
#
# The defaults are enough: 50 s until the node is marked as lost, a toleration of 300 s, and 30 s for the pod to start.
title: What has to change for pods that must be back in ten minutes?
node: {failures: {hardware: {life: {exponential: 1y}}}}
coverage: 100%
needs:
  services: [{name: web, kind: stateless}]
  objectives: {rto: 10min}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], platforms: [kubernetes]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: on kubernetes}
