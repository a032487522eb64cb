# A store needs a majority of its members, on machines that are down for two days every other month.
#
# Three voters are not enough here. Each is down 1/21 of the time, so three lose their majority 0.66% of the time and five 0.1%.
# An even number tolerates no more failures than the odd number below it.
# Run: hasim plan scenarios/decisions/quorum-size-five-nodes.yaml
# Variant: quorum-size-three-nodes.yaml.
title: How many quorum members does 99.8% availability need?
node: {failures: {hardware: {mtbf: {exponential: 40d}, mttr: {exponential: 48h}}}}
crews: unlimited
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: store, kind: stateful}]
  objectives: {availability: 99.8%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 5}
