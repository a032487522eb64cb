# A database that cannot restart delays the failover for as long as its agent holds the lease.
#
# A lost server is replaced after 30 s. When only the database dies, its agent keeps renewing the lease and tries to restart it,
# by default for five minutes. Both failures happen once a year, and the smaller one causes ten times the downtime.
# Try: restart: {exponential: 30s}, a shorter timeout (Patroni: primary_start_timeout).
#
# Source of the five minutes: Patroni, "Dynamic configuration settings", primary_start_timeout, 300 s.
title: Why does a dead database cost more than a dead server?
architecture: active-passive
nodes: 2
node:
  failures:
    server: {life: {exponential: 8766h}, detection: {exponential: 25s}, repair: {exponential: 10min}, crew: false}
    database: {life: {exponential: 8766h}, detection: immediate, recovery: {restart: {exponential: 300s}, tries: 1, helps: 0%}, repair: {exponential: 10min}, crew: false}
takeover: {exponential: 5s}
coverage: 100%
crews: unlimited
expect:
  - {figure: downtimeByOrigin.server, value: 30s, within: 0.01, source: 25 s until the lease has run out and 5 s of takeover}
  - {figure: downtimeByOrigin.database, value: 305s, within: 0.01, source: 300 s until the agent gives up and 5 s of takeover}
