# A database with an asynchronous standby in another room: how much data does a failover lose?
#
# The database writes 20 MB/s in bursts of 2 GB, and the link carries 100 MB/s. Replication lag is 25 s on average and exceeds a
# minute one time in eleven. A server is lost about once in four years. A standby that lags by more than two minutes must be
# promoted manually. The one-minute RPO is met in nearly 98% of years.
# Run: hasim run scenarios/database-pair-async-standby.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: set `replication: {mode: sync}`, which loses no data but blocks writes when the standby fails. Or set `link: 1GB/s`.
title: How much data does a failover to an async replica lose?
scope: cluster # leave out the outages of the network, the racks and the site
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 4y}, mttr: {exponential: 8h}}}}
detection: {exponential: 10s}
failover: {exponential: 20s}
coverage: 100%
manualRecovery: {exponential: 30min}
replication: {mode: async, writes: 20MB/s, link: 100MB/s, burst: 2GB, maxLag: 2min}
objectives: {rpo: 1min, compliance: {years: 95%}}
expect:
  # The mean lag is m = 2 GB / 80 MB/s = 25 s, and it exceeds M = 120 s with probability S = exp(-M/m). Such a standby is promoted if the
  # operator (30 min) acts before the repair (8 h) and before the standby fails too (4 years): H = 1/(1 + 0.5/8 + 0.5/35064) = 94%.
  - figure: rpo.lossPerIncident.mean
    value: 24.941867045s
    within: 1e-9
    source: (m - (m + M)S(1 - H))/(1 - S(1 - H))
  - {figure: rpo.violationsPerYear, between: [0.0225, 0.0226], source: 0.25 failures a year × (exp(-60/25) - S(1 - H))}
  - {figure: rpo.verdict, equals: met}
