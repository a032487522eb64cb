# Variant of fleet-spares-repair-40h.yaml with one input changed: a repair takes four hours instead of forty.
#
# Fast repairs need fewer spares. With 32 machines, more than two are down 0.029% of the time; with 31, more than one is down
# 0.68% of the time. The limit is 0.1%.
# Run: hasim plan scenarios/decisions/fleet-spares-repair-4h.yaml
title: How many spares do 30 servers need if repairs take 4 hours?
state: stateless
node: {failures: {machine: {mtbf: {exponential: 1000h}, mttr: {exponential: 4h}, crew: false, recovery: failover}}}
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{kind: stateless, demand: 3000/s, capacityPerNode: 100/s, maxUtilization: 100%}]
  objectives: {availability: 99.9%}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 32}
  - {figure: recommendation.wouldChangeIf.1.input, equals: availability}
  - {figure: recommendation.wouldChangeIf.1.value, value: 0.9931645607, within: 1e-6, source: "1 - Σ C(31,i) qⁱ (1-q)³¹⁻ⁱ over i = 2…31, q = 4/1004"}
