# A pair with a hot standby and exponential repair times.
#
# The active server has an MTBF of 100 h. The standby fails as often. Detection and failover are immediate. One crew repairs one
# server at a time, in 10 h on average.
# Run: hasim verify scenarios/reference/hot-exponential.yaml
#
# Closed form for any repair time R: a cycle is up for m + g(λ)/(2λ) and down for E[R] − m,
# with m = (1 − g(λ))/λ, g(λ) = E[exp(−λR)] and λ = 0.01/h.
# Here g(λ) = μ/(μ + λ) with μ = 0.1/h. The exact solver must match too.
title: Pair with a hot standby and exponential repair times
architecture: active-passive
nodes: 2
node:
  failures:
    hardware:
      mtbf: {exponential: 100h}
      mttr: {exponential: 10h}
standby: hot
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - figure: unavailability
    value: 0.01639344262295
    within: 1e-9
    source: U = (E[R] − m)/(E[R] + g(λ)/(2λ)), two units, one crew
