# Variant of quorum-size-five-nodes.yaml with one input changed: the availability target is 99%.
#
# Two or more of three members are down 0.66% of the time.
# Run: hasim plan scenarios/decisions/quorum-size-three-nodes.yaml
title: How many quorum members does 99% availability need?
node: {failures: {hardware: {mtbf: {exponential: 40d}, mttr: {exponential: 48h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: store, kind: stateful}]
  objectives: {availability: 99%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 3}
