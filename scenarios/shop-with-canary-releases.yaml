# A web shop in three zones of a cloud, whose team deploys on every working day.
#
# Teaches that once the servers are redundant, the way the team works decides the downtime. The cluster alone is
# hardly ever down; bad releases, overload and dependencies add hours. With canary releases, a quick
# rollback and someone on call, the shop meets 99.95%.
# Try: rollout: all-at-once (missed), or add overload-protection and dependency-fallbacks to the practices.
#
# Sources: the outages of the environment are presets (hasim models). The team's figures are assumed.
title: Does a shop with canary releases reach 99.95% in production?
architecture: active-active
nodes: 3
service: {need: 1}
state: stateless
environment: cloud
sites:
  - {name: a, kind: zone, nodes: 1}
  - {name: b, kind: zone, nodes: 1}
  - {name: c, kind: zone, nodes: 1}
changes: {deploys: 20/month, failureRate: 5%, rollout: canary, rollback: 10min}
practices: [on-call]
objectives: {availability: 99.95%}
downtimeCost: $100/min
