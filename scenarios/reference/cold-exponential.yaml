# A pair with a cold standby and exponential repair times.
#
# The active server has an MTBF of 100 h. The standby is powered off and does not fail. Detection and failover are immediate. One
# crew repairs one server at a time, in 10 h on average.
# Run: hasim verify scenarios/reference/cold-exponential.yaml
#
# Closed form for any repair time R: availability A = 1/(λE[R] + g(λ)), with g(λ) = E[exp(−λR)] and λ = 0.01/h.
# Here g(λ) = μ/(μ + λ) with μ = 0.1/h. The exact solver must match too.
title: Pair with a cold standby and exponential repair times
architecture: active-passive
nodes: 2
node:
  failures:
    hardware:
      mtbf: {exponential: 100h}
      mttr: {exponential: 10h}
standby: cold
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - figure: unavailability
    value: 0.009009009009009
    within: 1e-9
    source: A = 1/(λE[R] + g(λ)), two units, one crew
