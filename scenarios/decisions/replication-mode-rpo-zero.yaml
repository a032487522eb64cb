# A shop's database has a standby with a semi-synchronous copy of the data. Which replication mode guarantees that no order is lost?
#
# An asynchronous replica loses its last second in a failover. The two other modes do not, but when the replica is down, writes
# continue without it. They differ if the primary then fails too: a semi-synchronous pair (MySQL) promotes the stale standby,
# while a synchronous pair (Patroni) waits for the server that has all the data, and so has more downtime.
# Since downtime has a price, the plan also adds a recovery from a lost site.
# Run: hasim plan scenarios/decisions/replication-mode-rpo-zero.yaml
# Variant: replication-mode-rpo-500ms.yaml.
title: Replication mode for an order database with an RPO of zero
architecture: active-passive
replication: {mode: semi-sync}
needs:
  services: [{name: orders, kind: stateful}]
  objectives: {rto: 5min, rpo: 0s}
  downtimeCost: $500/min
  constraints: {architectures: [active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.scenario.replication.mode, equals: sync}
  - {figure: recommendation.because.0.decides, equals: rpo}
