# Three of five servers are needed. Each server has its own repair crew.
#
# This is K2.yaml without a repair queue, so the servers are independent.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/K4.yaml
#
# Source: a Markov chain of a repairable k-out-of-n system. It was solved with PRISM 4.10 and, independently, with the GTH
# algorithm (Grassmann, Taksar & Heyman, 1985).
title: 3-out-of-5 servers with independent repairs
architecture: active-active
nodes: 5
service: {need: 3}
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.001/h}}
      mttr: {exponential: {rate: 0.25/h}}
crews: 5
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 6.2860788590583e-7, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 4.7051413334008e-7/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.nodesUp, value: 4.9800796812749, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.0040856091105635, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.0055020174083892h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 0.0041188994763443, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 2138283.3333333h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
