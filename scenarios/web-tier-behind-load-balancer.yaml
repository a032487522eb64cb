# Four web servers behind a load balancer. Three can carry the peak load, and two can carry three quarters of it.
#
# When every server is active, a failure rarely stops the service: a share of the requests fails for the few seconds until the
# load balancer detects it. Expect no outage in any simulated year, so the result is only an upper bound. Look at the share of
# requests served and at the degraded time instead (--details).
# Run: hasim run scenarios/web-tier-behind-load-balancer.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --nodes 3. A failure then leaves three quarters of the capacity, and the hours of repair count as degraded.
#
# Sources: with HAProxy's defaults (`inter 2000 fall 3`) the load balancer checks every 2 s and removes a server after 3 failed
# checks, so a refused connection is detected after 4 to 6 s. There is no failover. A recovered server must pass its checks and
# warm its cache (assumed: 30 s). The load balancer itself is not modeled.
title: Four web servers behind a load balancer
architecture: active-active
nodes: 4
service:
  demand: 4000/s
  capacityPerNode: 1500/s
  minimum: 75%
state: stateless
detection: {heartbeat: {every: 2s, misses: 3}}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
coverage: 100%
repairContract: next-business-day
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.99%}
downtimeCost: $300/min
