# Restart first, then fail over: the second server covers what a restart cannot fix.
#
# A process crashes every 90 days, and nine restarts in ten succeed. After three failed restarts, the other server takes over. A
# crash costs 13.1 s on average: less than on one server (18.5 s, crash-restart-only.yaml), and less than half of what an
# immediate failover costs (32 s, crash-failover-only.yaml).
# Try: tries: 1, and the second server is needed a hundred times as often.
title: What does a crash cost where a restart is tried before the failover?
architecture: active-passive
nodes: 2
node:
  failures:
    application:
      life: {exponential: 90d}
      detection: {exponential: 2s}
      recovery: {restart: {exponential: 10s}, tries: 3, helps: 90%}
      repair: {exponential: 10s}
      crew: false
takeover: {exponential: 30s}
coverage: 97.5%
manualRecovery: {exponential: 90min}
crews: unlimited
expect:
  - {figure: unavailability, value: 1.68855e-6, within: 1e-3, source: "2 s + 10 s (1 + 0.1 + 0.01) + 0.001 (30 s + 1/40 · 1/4 of 40 s) = 13.13 s of 90 d"}
