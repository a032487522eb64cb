# Variant of quorum-one-repair-crew.yaml with one input changed: there are three repair crews.
#
# More than three of seven voters are down 0.02% of the time.
# Run: hasim plan scenarios/decisions/quorum-three-repair-crews.yaml
title: How many quorum members does 99.95% need with three repair crews?
node: {failures: {hardware: {mtbf: {exponential: 30d}, mttr: {exponential: 36h}}}}
crews: 3
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{kind: stateful}]
  objectives: {availability: 99.95%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: quorum}
  - {figure: recommendation.candidate.nodes, value: 7}
