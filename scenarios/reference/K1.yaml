# Two servers share the load, and one is enough. There is one repair crew.
#
# Each server has an MTBF of 1000 h and an MTTR of 10 h. The service is down when both are.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/K1.yaml
#
# Source: a Markov chain of a repairable k-out-of-n system. It was solved with PRISM 4.10 and, independently, with the GTH
# algorithm (Grassmann, Taksar & Heyman, 1985).
title: 1-out-of-2 servers with one repair crew
architecture: active-active
nodes: 2
service: {need: 1}
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.001/h}}
      mttr: {exponential: {rate: 0.1/h}}
crews: 1
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 1.960399921584e-4, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 1.960399921584e-5/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.nodesUp, value: 1.9800039207998, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.15628503275424, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 1.7134095159372h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 0.17153699158588, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 51500h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
