# Five similar services on five servers, with a sixth server that can replace any of them (N+1 with N = 5).
#
# A shared spare is as good as a dedicated standby: it is unavailable only when a second server fails before the first is
# repaired. Expect that to cost less than a second a year; in-place restarts and successful failovers cost the most. The five
# services together have five times the downtime of any one, so compare the "per service" figures with those of a pair. One
# failover in forty fails, and the outage then lasts until the failed server has rebooted. Each service meets its RTO in 97% of
# years, but all five together meet it in only seven years out of eight.
# Run: hasim run scenarios/five-services-one-spare.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --failover-success 99% (tested failover), or --arch active-passive --nodes 2 for comparison.
title: Is one spare enough for five similar services?
architecture: n+1
nodes: 6
detection: {heartbeat: {every: 1s, misses: 3}}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
standby: hot
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.95%, rto: 2min}
downtimeCost: $50/min
