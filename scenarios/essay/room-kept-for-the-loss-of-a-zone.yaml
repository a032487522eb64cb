# Static stability: spare capacity that exists before a zone outage needs no launch. Six replicas run on three servers that hold three each.
#
# A zone is lost once a year for six hours, and no server can be launched meanwhile. The lost replicas restart in the spare
# capacity of the other two servers. Only the loss of two zones at once takes the service down, which gives a thousandth of the
# downtime.
# Compare with no-launches-while-a-zone-is-lost.yaml, which has two thirds of the capacity.
title: What does room kept free save when a zone is lost?
architecture: orchestrated
nodes: 3
pods: {count: 6, perNode: 3, need: 5, reserve: 1}
node: {failures: {hardware: {life: {exponential: 1000000000y}}}}
autoscaling: {launch: {exponential: 3min}, capacityError: 0%}
detection: immediate
takeover: immediate
coverage: 100%
sites:
  - {name: a, kind: zone, nodes: 1, life: {exponential: 1y}, repair: {exponential: 6h}, detection: immediate, restart: immediate}
  - {name: b, kind: zone, nodes: 1, life: {exponential: 1y}, repair: {exponential: 6h}, detection: immediate, restart: immediate}
  - {name: c, kind: zone, nodes: 1, life: {exponential: 1y}, repair: {exponential: 6h}, detection: immediate, restart: immediate}
expect:
  - {figure: unavailability, value: 1.4029055315338844e-6, within: 1e-8, source: "3q²(1 − q) + q³ with q = 6/8772"}
