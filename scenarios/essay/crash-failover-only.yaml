# A pair that fails over on every crash has more downtime than one server that restarts the process.
#
# A process crashes every 90 days. A takeover takes 30 s, while a restart would take 10 s. It hardly matters that one takeover in
# forty fails, because the first server is up again by then and resumes the service.
# Try: takeoverFailed: waits for a person, for a cluster that never falls back to the first server: five times the downtime.
# Compare with crash-restart-only.yaml (one server) and crash-restart-then-failover.yaml (the best of both).
title: Does a pair that fails over on every crash beat a restart?
architecture: active-passive
nodes: 2
node:
  failures:
    application: {life: {exponential: 90d}, detection: {exponential: 2s}, repair: {exponential: 10s}, crew: false, recovery: failover}
takeover: {exponential: 30s}
coverage: 97.5%
manualRecovery: {exponential: 90min}
crews: unlimited
expect:
  - {figure: unavailability, value: 4.1473e-6, within: 1e-3, source: "2 s + 30 s, and 1/40 · 1/4 of 10 s + 30 s, where the process is not back yet when the takeover fails = 32.25 s of 90 d"}
