# Four services share two warm spares, which fail half as often as active servers. There are two repair crews.
#
# The servers and times are those of L1.yaml. The system is down when any of the four services is.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/L3.yaml
#
# Source: a Markov chain of services on nodes, with detection and failover times. It was solved with PRISM 4.10 and,
# independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Four services with two warm spares and two repair crews
architecture: n+m
nodes: 6
service: {spares: 2}
node:
  failures:
    hardware:
      mtbf: {exponential: 4380h}
      mttr: {exponential: 8h}
standby: {factor: 0.5}
crews: 2
detection: {exponential: 3.5s}
failover: {exponential: 30s}
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 8.634399037788224e-6, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: served, value: 0.9999978412998182, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 9.132341238364952e-4/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.07563508362636658h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 7.999930931419222, within: 1e-9, source: PRISM 4.10 and a GTH solver}
