# Five services share one hot spare.
#
# The servers and times are those of L1.yaml. The system is down when any of the five services is.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/L2.yaml
#
# Source: a Markov chain of services on nodes, with detection and failover times. It was solved with PRISM 4.10 and,
# independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Five services with one shared hot spare
architecture: n+1
nodes: 6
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
  - {figure: unavailability, value: 1.1033529488328833e-4, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: served, value: 0.999977786524118, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: outagesPerYear, value: 0.0011414265578825534/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.9649305714342223h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.outages, value: 9.99889848291209, within: 1e-9, source: PRISM 4.10 and a GTH solver}
