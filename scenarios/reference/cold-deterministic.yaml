# A pair with a cold standby and a fixed repair time.
#
# The active server has an MTBF of 100 h. The standby is powered off and does not fail. Detection and failover are immediate. One
# crew repairs one server at a time, in exactly 10 h.
# Run: hasim verify scenarios/reference/cold-deterministic.yaml
#
# Closed form for any repair time R: availability A = 1/(λE[R] + g(λ)), with g(λ) = E[exp(−λR)] and λ = 0.01/h.
# A fixed repair time does not form a Markov chain, so only the simulation is checked, and no `within` is given. The exact solver
# substitutes an exponential repair time, and finds nearly twice the downtime.
title: Pair with a cold standby and a fixed repair time
architecture: active-passive
nodes: 2
node:
  failures:
    hardware:
      mtbf: {exponential: 100h}
      mttr: {deterministic: 10h}
standby: cold
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - figure: unavailability
    value: 0.004814130076301
    source: A = 1/(λE[R] + g(λ)), two units, one crew
