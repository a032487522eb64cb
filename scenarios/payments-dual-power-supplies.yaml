# A payment gateway on a pair of servers, each with two power supplies, two network ports and mirrored disks.
#
# Each of these components fails about as often as the mainboard, yet expect the mainboard to be the only hardware among the
# causes of downtime. A redundant component stops a server only if its partner fails during the day it takes to replace it. The
# remaining downtime is mostly software.
# Run: hasim run scenarios/payments-dual-power-supplies.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: set `count: 1` for the power supplies and compare the downtime by cause.
#
# Sources: disks fail at 1.57% a year (Backblaze Drive Stats 2024). The annual rates for power supplies (1 to 2%) and for network
# ports and mainboards (0.5 to 1%) are assumed planning figures. Outages of a power feed shared by both supplies are not modeled.
title: Payment gateway on two servers with redundant components
architecture: active-passive
nodes: 2
node:
  failures:
    powerSupply:
      every: {exponential: {rate: 1.5%/y}}
      parts: {count: 2, need: 1, swap: {lognormal: {mean: 24h, sigma: 0.6}}}
    networkPort:
      every: {exponential: {rate: 0.8%/y}}
      parts: {count: 2, need: 1, swap: {lognormal: {mean: 24h, sigma: 0.6}}}
    disk:
      every: {exponential: {rate: 1.57%/y}}
      parts: {count: 2, need: 1, swap: {lognormal: {mean: 12h, sigma: 0.6}}}
    mainboard:
      every: {exponential: {rate: 0.8%/y}}
    os: {}
    application: {}
detection: {heartbeat: {every: 1s, misses: 3}}
failover: {lognormal: {mean: 15s, sigma: 0.5}}
coverage: 99%
standby: hot
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.99%, rto: 2min}
downtimeCost: $9000/min
