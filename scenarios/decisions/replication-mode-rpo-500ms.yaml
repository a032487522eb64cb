# Variant of replication-mode-rpo-zero.yaml with one input changed: half a second of orders may be lost, in one year of ten.
#
# An asynchronous replica that lags by a second loses more than that in most failovers. When writes wait for the replica, data is
# lost only if both servers fail one after the other, which is rare enough. So the plan keeps the
# semi-synchronous replica, which has less downtime than a synchronous one.
# Since downtime has a price, the plan also adds a recovery from a lost site.
# Run: hasim plan scenarios/decisions/replication-mode-rpo-500ms.yaml
title: Replication mode for an order database with an RPO of 500 ms
architecture: active-passive
replication: {mode: semi-sync}
needs:
  services: [{name: orders, kind: stateful}]
  objectives: {rto: 5min, rpo: 500ms}
  downtimeCost: $500/min
  constraints: {architectures: [active-passive], repairContracts: [next-business-day], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.scenario.replication.mode, equals: semi-sync}
  - {figure: recommendation.because.0.decides, equals: downtimeCost}
