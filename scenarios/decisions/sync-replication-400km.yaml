# Variant of sync-replication-1450km.yaml with one input changed: the other region is 400 km away.
#
# The round trip takes 5.6 ms, so every write can wait for the replica, and a region failure loses no orders.
# Run: hasim plan scenarios/decisions/sync-replication-400km.yaml
title: Synchronous replication to a region 400 km away
architecture: active-passive
nodes: 2
sites: [{name: main, kind: region, nodes: 1}, {name: other, kind: region, nodes: 1}]
replication: {mode: sync, distance: 400km, writeWithin: 10ms}
needs:
  objectives: {rto: {region: 1h}, rpo: {region: 0s}}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.settings, equals: "in 2 regions, synchronous copy"}
