# A Kubernetes pod must be running elsewhere within two minutes of a node failure.
#
# More nodes do not shorten a timeout. A node is marked as lost after 50 s, and its pods tolerate that for another 300 s. With the
# settings of fast-reacting clusters these become 20 s and 30 s, and the pod runs after 80 s.
# Run: hasim plan scenarios/decisions/kubernetes-pod-rto-2min.yaml
# Variant: kubernetes-pod-rto-10min.yaml.
title: Kubernetes service with a 2-minute RTO
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: web, kind: stateless}]
  objectives: {rto: 2min}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], platforms: [kubernetes]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.candidate.settings, equals: "on kubernetes, short timeouts of kubernetes"}
  - {figure: recommendation.scenario.platform.settings.toleration, equals: 30s}
