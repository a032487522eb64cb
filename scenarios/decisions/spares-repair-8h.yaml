# Variant of spares-repair-2d.yaml with one input changed: a repair takes eight hours.
#
# A second server rarely fails in such a short time, so one spare is enough.
# Run: hasim plan scenarios/decisions/spares-repair-8h.yaml
title: Do five services need one spare or two if repairs take eight hours?
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 8h}
crews: 1
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: shop service, kind: stateless, count: 5}]
  objectives: {availability: 99.99%}
  constraints: {architectures: [n+1, n+m]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: n+1}
  - {figure: recommendation.candidate.nodes, value: 6}
