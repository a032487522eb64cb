# Five services run on servers that fail once a year and take two days to repair.
#
# The repair time determines the number of spares. While one server waits two days for a part, a second may fail and stop a
# service. With repairs within a day and a half, one spare would be enough.
# Run: hasim plan scenarios/decisions/spares-repair-2d.yaml
# Variant: spares-repair-8h.yaml.
title: Do five services need one spare or two if repairs take two days?
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 48h}
crews: 1
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: shop service, kind: stateless, count: 5}]
  objectives: {availability: 99.99%}
  constraints: {architectures: [n+1, n+m]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: n+m}
  - {figure: recommendation.candidate.nodes, value: 7}
  - {figure: recommendation.because.0.decides, equals: availability}
  - {figure: recommendation.wouldChangeIf.4.input, equals: repairTime}
  - figure: recommendation.wouldChangeIf.4.value
    value: 35.6442h
    within: 0.005
    source: "six servers, one crew: P(k servers down) is proportional to 6!/(6 - k)! · (MTTR/MTBF)^k, and k - 1 of 5 services are then down"
