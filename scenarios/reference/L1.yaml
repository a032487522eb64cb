# One server is active, and a hot standby takes over when it fails.
#
# Each server fails twice in 8760 h. On average, detection takes 3.5 s, failover 30 s and repair 8 h.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/L1.yaml
#
# Source: a Markov chain of services on nodes, with detection and failover times. It was solved with PRISM 4.10 and,
# independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Active-passive pair with a hot standby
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
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 8.772294282449747e-6, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: served, value: 0.9999912277057176, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 2.283084994761912e-4/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.07673895174414036h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 1.9999824790442573, within: 1e-9, source: PRISM 4.10 and a GTH solver}
