# Variant of latency-p99-50ms.yaml with one input changed: 99% of requests must be answered within 40 ms.
#
# A second server does more than halve the queue: with two, almost no request waits.
# Run: hasim plan scenarios/decisions/latency-p99-40ms.yaml
title: Is one server enough for a p99 latency of 40 ms?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
mttr: {exponential: 24h}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{demand: 900/s, capacityPerNode: 1000/s, maxUtilization: 100%, latencyP99: 40ms}]
  constraints: {architectures: [single, active-active]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 2}
  - {figure: recommendation.because.0.decides, equals: latencyP99}
  - {figure: options.0.underLoad.latencyP99, value: 0.005375978472, within: 1e-7, source: "M/M/2: e^(−μt) + C·μ·(e^(−μt) − e^(−(2μ − λ)t))/(μ − λ) = 0.01, C = 2ρ²/(1 + ρ), ρ = 0.45"}
