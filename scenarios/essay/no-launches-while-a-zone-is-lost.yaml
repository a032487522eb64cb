# Auto scaling cannot launch servers during a zone outage, because every other customer is asking for them too.
#
# Six replicas fill three servers, one in each zone, and five must be up. Normally a lost server is replaced in three minutes. A
# lost zone is back after six hours, and no launch succeeds until then, so the service is down whenever any zone is.
# Compare with room-kept-for-the-loss-of-a-zone.yaml, which needs no launch.
title: Does auto scaling save a service from the loss of a zone?
architecture: orchestrated
nodes: 3
pods: {count: 6, perNode: 2, need: 5}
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
  - {figure: unavailability, value: 0.0020505803585940674, within: 1e-8, source: "1 − (8766/8772)³: any of three zones is lost"}
