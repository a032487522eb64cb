# Three of five servers are needed. Idle servers do not fail.
#
# This is K2.yaml, except that the remaining servers cannot fail while the service is down.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/K5.yaml
#
# Source: a Markov chain of a repairable k-out-of-n system. It was solved with PRISM 4.10 and, independently, with the GTH
# algorithm (Grassmann, Taksar & Heyman, 1985).
title: 3-out-of-5 servers that do not fail while the service is down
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
survivorsFailWhileDown: false
horizon: 8760h
expect:
  - {figure: unavailability, value: 3.7635110045062e-6, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 9.4087775112654e-7/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.nodesUp, value: 4.9797598378178, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.0081025857819054, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.032923079472799h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 0.0082345333792043, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 1075783.3333333h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
