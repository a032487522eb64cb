# A pair with a hot standby and a fixed repair time.
#
# The active server has an MTBF of 100 h. The standby fails as often. Detection and failover are immediate. One crew repairs one
# server at a time, in exactly 10 h.
# Run: hasim verify scenarios/reference/hot-deterministic.yaml
#
# Closed form for any repair time R: a cycle is up for m + g(λ)/(2λ) and down for E[R] − m,
# with m = (1 − g(λ))/λ, g(λ) = E[exp(−λR)] and λ = 0.01/h.
# A fixed repair time does not form a Markov chain, so only the simulation is checked, and no `within` is given. The exact solver
# substitutes an exponential repair time, and finds nearly twice the downtime.
title: Pair with a hot standby and a fixed repair time
architecture: active-passive
nodes: 2
node:
  failures:
    hardware:
      mtbf: {exponential: 100h}
      mttr: {deterministic: 10h}
standby: hot
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - figure: unavailability
    value: 0.008756796171076
    source: U = (E[R] − m)/(E[R] + g(λ)/(2λ)), two units, one crew
