# One server handles 900 requests a second out of a capacity of 1000. 99% must be answered within 50 ms.
#
# Requests queue long before a server is saturated. In an M/M/1 queue, the 99th percentile of latency is ln(100)/(1000/s − 900/s)
# = 46 ms.
# Run: hasim plan scenarios/decisions/latency-p99-50ms.yaml
# Variant: latency-p99-40ms.yaml.
title: Is one server enough for a p99 latency of 50 ms?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
mttr: {exponential: 24h}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{demand: 900/s, capacityPerNode: 1000/s, maxUtilization: 100%, latencyP99: 50ms}]
  constraints: {architectures: [single, active-active]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: options.0.underLoad.utilisation, value: 0.9}
  - {figure: options.0.underLoad.latencyP99, value: 0.0460517019, within: 1e-8, source: M/M/1}
