# A shop whose database has a standby with a copy of its own: how does the copy follow, if no order may ever be lost?
#
# Teaches what the three ways to copy cost. A copy that lags loses its last second in a takeover. One that writes wait for does not; but when
# it is away, writes go on without it, and what becomes of them if the server is lost as well differs: a semi-synchronous pair (MySQL) lets the
# standby take over as it is, a synchronous one (Patroni) waits for the server that has everything, and is down longer for it.
# Its twin: orders-lost-once-in-a-lifetime.yaml.
title: How does the standby of a shop's database follow if no order may be lost?
architecture: active-passive
replication: {mode: async}
needs:
  services: [{name: orders, kind: stateful}]
  objectives: {rto: 5min, rpo: 0s}
  downtimeCost: $500/min
  constraints: {architectures: [active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.scenario.replication.mode, equals: sync}
  - {figure: recommendation.because.0.decides, equals: rpo}
