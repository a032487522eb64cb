# Thirty machines must be running, and each is down for 40 hours in every thousand.
#
# The number of spares follows from how many machines are down at once, not from a rule of thumb. With 36 machines, more than six
# are down 0.039% of the time; with 35, more than five are down 0.20% of the time. The limit is 0.1%.
# Run: hasim plan scenarios/decisions/fleet-spares-repair-40h.yaml
# Variant: fleet-spares-repair-4h.yaml.
title: How many spares do 30 servers need if repairs take 40 hours?
state: stateless
node: {failures: {machine: {mtbf: {exponential: 1000h}, mttr: {exponential: 40h}, crew: false, recovery: failover}}}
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
  - {figure: recommendation.candidate.nodes, value: 36}
  - {figure: recommendation.wouldChangeIf.1.input, equals: availability}
  - {figure: recommendation.wouldChangeIf.1.value, value: 0.9979916628, within: 1e-6, source: "1 - Σ C(35,i) qⁱ (1-q)³⁵⁻ⁱ over i = 6…35, q = 40/1040"}
