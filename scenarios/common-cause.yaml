# A three-node key-value store that needs two nodes, all in one rack of a new data center.
#
# Redundancy only protects against independent failures. Two nodes failing at the same time cost about a second a year; a rack
# failure, which takes all three, costs more than an hour. Expect correlated failures to cause nearly all of the downtime. A
# fourth or fifth node changes nothing.
# Run: hasim run scenarios/common-cause.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --nodes 5 --need 3. Or remove `commonCause`, to see the availability if all failures were independent.
#
# Sources: about 20 rack failures in the first year of a new cluster, each affecting 40 to 80 machines for 1 to 6 h (Jeff Dean's
# list). With an assumed 2000 machines, that is 0.4 to 0.8 failures per rack and year. An established rack fails about once in
# ten years, which is the default (hasim models site.rack).
title: Three-node key-value store in a single rack
architecture: active-active
nodes: 3
service: {need: 2}
commonCause:
  every: {exponential: {rate: 0.4/y}}
  mttr: {uniform: [1h, 6h]}
  crew: false
detection: {heartbeat: {every: 1s, misses: 3}}
failover: {lognormal: {mean: 10s, sigma: 0.5}}
coverage: 100%
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.99%}
downtimeCost: $100/min
