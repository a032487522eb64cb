# Two one-year-old servers and two that are past their depreciation period share the load. Three must be up.
#
# Servers of different ages cannot be modeled as one average server. The old pair fails four times as often, so when a second
# server fails before the first is repaired, one of the two is nearly always old. Expect little downtime, because two servers
# rarely fail at once, and most of it attributed to the old pair's hardware.
# Run: hasim run scenarios/old-and-new-servers.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: make all four servers new, to see what replacing two would gain.
#
# Sources: 2% and 8% a year are the low and high ends of the preset for server hardware (`hasim models`).
title: How much downtime do the two oldest servers cause?
architecture: active-active
nodes: 4
service: {need: 3}
nodeClasses:
  - name: new
    count: 2
    failures:
      hardware: {every: {exponential: {rate: 2%/y}}}
      os: {}
  - name: old
    count: 2
    failures:
      wornHardware:
        every: {exponential: {rate: 8%/y}}
        recovery: failover
      os: {every: {exponential: {rate: 2/y}}}
detection: {heartbeat: {every: 1s, misses: 3}}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
coverage: 100%
repairContract: next-business-day
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.95%}
downtimeCost: $1000/h
