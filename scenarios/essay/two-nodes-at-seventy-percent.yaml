# Two servers at 70% utilization are not redundant: when one is lost, the other is overloaded.
#
# Each handles 1000 requests a second, and the demand is 1400. One server alone serves 71% of it, below the 90% that counts as up.
# The pair is down whenever either server is, twice as often as a single server with enough capacity.
# Try: nodes: 3, which is N+1.
title: Does a second server help when both are busy?
architecture: active-active
nodes: 2
service: {demand: 1400/s, capacityPerNode: 1000/s, minimum: 90%}
node: {failures: {hardware: {life: {exponential: 99d}, repair: {exponential: 1d}}}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: unavailability, value: 0.0199, within: 1e-9, source: "1 − 0.99²: either server is lost for 1 % of the time"}
  - {figure: downtimeByPhase.overload, value: 173.5668h, within: 1e-9, source: "of 8766 h: one is lost and the other works, 2 × 0.01 × 0.99"}
