# Variant of kubernetes-pod-rto-2min.yaml with one input changed: the RTO is ten minutes.
#
# The defaults are enough: 50 s until the node is marked as lost, a toleration of 300 s, and 30 s for the pod to start.
# Run: hasim plan scenarios/decisions/kubernetes-pod-rto-10min.yaml
title: Kubernetes service with a 10-minute RTO
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: web, kind: stateless}]
  objectives: {rto: 10min}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], platforms: [kubernetes]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: on kubernetes}
