# A pair with an unmonitored standby: half of the standby's failures stay hidden until the quarterly test.
#
# A latent failure stays hidden for a month and a half on average. If the active server fails during that time, the failover finds
# a dead standby, and the service waits for a reboot or a repair. Expect about one failover in fifteen to end this way, and twice
# the downtime of a pair with a monitored standby.
# Run: hasim run scenarios/latent-standby.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --standby '{latent: 50%, test: {uniform: [0s, 7d]}}' for a weekly test, or --standby hot for a monitored standby.
#
# Sources: the share of latent failures is assumed; a test every 90 days finds a failure after 0 to 90 days.
title: Active-passive pair with a standby that can fail undetected
architecture: active-passive
nodes: 2
node:
  failures:
    hardware: {every: {exponential: {rate: 8%/y}}}
    os: {}
    application: {}
standby:
  factor: 100%
  latent: 50%
  test: {uniform: [0s, 90d]}
detection: {heartbeat: {every: 1s, misses: 3}}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
coverage: 100%
repairContract: next-business-day
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.99%}
downtimeCost: $100/min
