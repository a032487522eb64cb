# Three services share one hot spare, which fails as often as the active servers.
#
# Failures are detected immediately. On average, a failover takes 5 min and a repair 8 h, with one repair crew. The system is down
# when any of the three services is.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/N3.yaml
#
# Source: a Markov chain of N active units with a hot spare and an activation delay. It was solved with PRISM 4.10 and,
# independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Three services with one shared hot spare
architecture: n+1
nodes: 4
service: {need: 3}
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.0005/h}}
      mttr: {exponential: {rate: 0.125/h}}
standby: hot
crews: 1
detection: immediate
failover: {exponential: {rate: 12/h}}
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 3.1541871567092e-4, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.belowFull, value: 3.1541871567092e-4, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.slotsServed, value: 0.99989434387889, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 0.0014995268719265/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 2.7599766840294h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.99999803496401, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 666.66666666667h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
