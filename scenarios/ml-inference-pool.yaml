# Ten GPU servers handle inference requests. Nine can carry the full load, and eight can carry most of it.
#
# Each GPU server fails every five months, so a pool of ten loses one every two weeks, and one spare server is a thin margin.
# Expect hours of degraded service a year. An outage takes three failed servers at once; it happens once in decades and lasts a
# day.
# Run: hasim run scenarios/ml-inference-pool.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --nodes 11, --crews 1 (forty times the downtime, because failed servers queue for repair), or the H100 rate below.
#
# Sources: 6.50 failures per 1000 node-days for servers with 8 A100s in cluster RSC-1, and a health check every 5 min (Meta,
# "Revisiting Reliability in Large-Scale Machine Learning Research Clusters", arXiv 2410.21680). Llama 3 had 419 unexpected
# interruptions in 54 days on 2048 servers with 8 H100s, or 3.8 per 1000 node-days (arXiv 2407.21783). Repair times and the time
# to load and warm up a model (30 s to 10 min) are assumed.
# Costs (all assumed): $300,000 for a server with 8 H100s, 8 kW of power at $0.10 a kWh plus 50% for cooling, and a 10 kW rack at
# $150 per kW and month.
title: How many GPU servers does an inference service need?
architecture: active-active
nodes: 10
service:
  demand: 900/s
  capacityPerNode: 100/s
  minimum: 80%
state: stateless
node:
  failures:
    gpu:
      every: {exponential: {rate: 0.0065/d}}
      mttr: {lognormal: {p50: 4h, p95: 48h}}
      crew: true
    application: {}
detection: {uniform: [0s, 5min]}
failover: {shifted: {by: 30s, distribution: {lognormal: {mean: 2min, sigma: 0.5}}}}
coverage: 100%
crews: 2
prices: {like: own-hardware, server: $300k, power: $10.5k/y, colocation: $18k/y}
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.9%}
