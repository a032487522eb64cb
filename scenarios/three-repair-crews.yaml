# Thirty-six production lines, each run by an industrial PC, with four spare PCs on a shelf and three technicians.
#
# Spares and repair crews can substitute for each other. In the dusty plant a PC fails every four months and takes three days to
# repair. One technician never catches up; with two the repair queue is short, and with three it is almost empty. Expect each line
# to lose about an hour a year to twenty-minute swaps, and as much again on days when more than four PCs are broken. "Down" means
# here that any of the 36 lines is stopped, which is common; the per-service figures describe one line.
# Run: hasim run scenarios/three-repair-crews.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --crews 2 (more than twice the downtime), --crews 1 (days instead of hours), or --nodes 38 --spares 2.
#
# The MTBF and MTTR are assumed; replace them with figures from your own maintenance log.
title: How many technicians do 36 production lines with 4 spare PCs need?
architecture: n+m
nodes: 40
service: {spares: 4}
node:
  failures:
    pc:
      mtbf: {exponential: 120d}
      mttr: {lognormal: {mean: 72h, sigma: 0.6}}
      crew: true
standby: cold
crews: 3
detection: {uniform: [0s, 2min]}
failover: {lognormal: {mean: 20min, sigma: 0.4}}
coverage: 100%
horizon: 5y
scope: cluster # leave out the outages of the network, the racks and the site
downtimeCost: $400/h
