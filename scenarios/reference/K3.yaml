# Three of five servers are needed. There are two repair crews.
#
# This is K2.yaml with a second crew, which cuts the downtime to a quarter.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/K3.yaml
#
# Source: a Markov chain of a repairable k-out-of-n system. It was solved with PRISM 4.10 and, independently, with the GTH
# algorithm (Grassmann, Taksar & Heyman, 1985).
title: 3-out-of-5 servers with two repair crews
architecture: active-active
nodes: 5
service: {need: 3}
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.001/h}}
      mttr: {exponential: {rate: 0.25/h}}
crews: 2
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 9.4479960923491e-7, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 4.7051398456731e-7/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.nodesUp, value: 4.9800787364753, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.0040856091105635, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.0082689048236987h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 0.004118896248762, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 2138283.3333333h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
