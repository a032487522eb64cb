# With synchronous replication, a failure of the standby stops the service.
#
# A failover never loses data, because the standby has every write. But when the standby fails, once a year, writes block for a
# minute until it is dropped. An asynchronous standby would fail without affecting users, but would lose a few seconds of data at
# each failover.
# Run: hasim run scenarios/essay/a-synchronous-standby-stops-writes.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: set `replication: {mode: async, lag: 5s}`.
title: How much downtime does a synchronous standby cause?
scope: cluster # leave out the outages of the network, the racks and the site
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 8766h}, mttr: {exponential: 8h}}}}
replication: {mode: sync, stall: {exponential: 1min}}
detection: immediate
failover: immediate
coverage: 100%
crews: unlimited
objectives: {rpo: 0s}
expect:
  - {figure: downtimeByOrigin.replication, value: 59.766s, within: 1e-4, source: "one stall a year, until the standby is dropped or repaired: 1/(1/min + 1/8 h) × the 99.8% of time that both servers are up"}
  - {figure: rpo.verdict, equals: met}
