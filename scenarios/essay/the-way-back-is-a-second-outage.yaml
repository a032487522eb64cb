# Failback to the first site is a second, planned outage.
#
# A site is lost once a year, and another takes over within a minute. Half a day later the first site is back, and the service is
# down for 20 minutes while it moves there. The failover plan saved half a day, but nobody planned the failback.
# Try: recovery: {failback: never}, which leaves the service where it is.
title: What does it cost to move back?
architecture: hot-standby
nodes: 2
service: {need: 1}
node: {failures: {hardware: {life: {exponential: 1000000000y}, repair: {exponential: 1h}}}}
detection: immediate
takeover: immediate
coverage: 100%
sites:
  - {name: first, kind: site, nodes: 1, life: {exponential: 1y}, repair: {exponential: 12h}, detection: immediate, restart: immediate}
  - {name: second, kind: site, nodes: 1, life: {exponential: 1000000000y}, repair: {exponential: 12h}, detection: immediate, restart: immediate}
recovery:
  detect: {exponential: 10s}
  declare: {exponential: 10s}
  steps: [{name: redirect, takes: {exponential: 40s}, success: 100%}]
  failback: {after: {exponential: 1min}, takes: {exponential: 20min}}
expect:
  - {figure: planned, between: [19.5min, 20.2min], source: 20 min once in a year and half a day}
  - {figure: unavailability, between: [3.9e-5, 4.1e-5], source: "a minute unplanned and 20 min planned, of a year"}
