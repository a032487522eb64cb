# With synchronous replication, a failure of the standby stops the service.
#
# A failover never loses data, because the standby has every write. But when the standby fails, once a year, writes block for a
# minute until it is dropped. An asynchronous standby would fail without affecting users, but would lose a few seconds of data at
# each failover.
# Try: replication: {mode: async, lag: 5s}.
title: What does a standby cost that every write waits for?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 8766h}, repair: {exponential: 8h}}}}
replication: {mode: sync, stall: {exponential: 1min}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
objectives: {rpo: 0s}
expect:
  - {figure: downtimeByOrigin.replication, value: 59.766s, within: 1e-4, source: "once a year a minute, or until it is repaired: 1/(1/min + 1/8 h), while both worked before (99.8 %)"}
  - {figure: rpo.verdict, equals: met}
