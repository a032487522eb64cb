# Five similar services on five servers, with a sixth server that can replace any of them (N+1 with N = 5).
#
# A shared spare is as good as a dedicated standby: it is missing only when a second server fails before the first is repaired.
# Expect that to cost less than a second a year; in-place restarts and successful failovers cost the most. The five services
# together have five times the downtime of any one, so compare the "per service" figures with those of a pair. One failover in
# forty fails and lasts until the lost server has rebooted: each service meets its RTO in 97% of years, all five together in only
# seven years of eight.
# Try: --coverage 99% (tested failover), or --arch active-passive --nodes 2 for comparison.
title: Is one spare enough for five similar services?
architecture: n+1
nodes: 6
detection: {heartbeat: {every: 1s, misses: 3}}
takeover: {lognormal: {mean: 30s, sigma: 0.5}}
standby: hot
repairContract: four-hour
objectives: {availability: 99.95%, rto: 2min}
downtimeCost: $50/min
