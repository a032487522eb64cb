# Three of five servers are needed. There is one repair crew.
#
# Each server has an MTBF of 1000 h and an MTTR of 4 h. The service is down when three or more are.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/K2.yaml
#
# Source: a Markov chain of a repairable k-out-of-n system. It was solved with PRISM 4.10 and, independently, with the GTH
# algorithm (Grassmann, Taksar & Heyman, 1985).
title: 3-out-of-5 servers with one repair crew
architecture: active-active
nodes: 5
service: {need: 3}
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.001/h}}
      mttr: {exponential: {rate: 0.25/h}}
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 3.7937394102152e-6, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 9.408777226852e-7/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.nodesUp, value: 4.9797597173951, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.0081025857819054, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.033187271396401h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 0.0082345327625427, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 1075783.3333333h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
