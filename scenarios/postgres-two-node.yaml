# A database on two servers: the primary writes, and the standby is promoted when the primary's lease expires.
#
# Failover time is mostly detection time. The lease lasts 30 s and is renewed every 10 s, so it expires 20 to 30 s after the
# leader dies; the promotion takes a second or two. Expect successful failovers to take at most 40 s, and detection to account for
# two thirds of the downtime. One failover in forty fails, and the outage then lasts until the failed server has rebooted.
# Run: hasim run scenarios/postgres-two-node.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --failover-success 99.9%, or --detection '{uniform: [10s, 15s]}' for shorter leases.
#
# Sources: ttl 30 and loop_wait 10 are Patroni's defaults (documentation, "Dynamic configuration settings"). A killed PostgreSQL
# is restarted in place in Patroni's next loop. The failover success rate is the default: 2.5% of Multi-AZ databases did not fail
# over on 21 April 2011.
title: Two-node PostgreSQL cluster
architecture: active-passive
nodes: 2
node:
  failures:
    hardware: {}
    os: {}
    application:
      detection: {uniform: [0s, 10s]}
      mttr: {uniform: [2s, 3s]}
detection: {heartbeat: {every: 10s, misses: 3}}
failover: {lognormal: {p50: 1.5s, p95: 4s}}
standby: hot
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.99%, rto: 60s}
downtimeCost: $9000/h
