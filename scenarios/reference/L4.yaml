# An active-passive pair in which 19 of 20 failovers succeed.
#
# This is L1.yaml, except that one failover in twenty needs an operator. That takes 1 h, even if the failed server is back sooner.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/L4.yaml
#
# Source: a Markov chain of services on nodes, with detection and failover times. It was solved with PRISM 4.10 and,
# independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Active-passive pair with a failover success rate of 95%
architecture: active-passive
nodes: 2
node:
  failures:
    hardware:
      mtbf: {exponential: 4380h}
      mttr: {exponential: 8h}
standby: hot
crews: 1
detection: {exponential: 3.5s}
failover: {exponential: 30s}
coverage: 95%
manualRecovery: {exponential: 1h}
takeoverFailed: waits for a person
horizon: 8760h
expect:
  - {figure: unavailability, value: 2.01851135897508e-5, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: served, value: 0.9999798148864103, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 2.283058938096827e-4/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.17670340137370066h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 1.9999596566211082, within: 1e-9, source: PRISM 4.10 and a GTH solver}
