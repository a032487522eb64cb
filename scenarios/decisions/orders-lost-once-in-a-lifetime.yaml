# The twin of orders-never-lost.yaml with one input changed: half a second of orders may be lost, in one year of ten.
#
# A copy that lags a second behind loses more than that in most takeovers. Writes that wait for the copy lose something only when both servers
# are lost, one after the other, and that is seldom enough: so the pair that is down least of those that wait will do.
title: How does the standby of a shop's database follow if half a second may be lost?
architecture: active-passive
replication: {mode: async}
needs:
  services: [{name: orders, kind: stateful}]
  objectives: {rto: 5min, rpo: 500ms}
  downtimeCost: $500/min
  constraints: {architectures: [active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.scenario.replication.mode, equals: semi-sync}
  - {figure: recommendation.because.0.decides, equals: rpo}
