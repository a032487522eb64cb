# Three quorum members: two in one rack and one in another.
#
# Each member of a replicated state machine has an MTBF of 1000 h and an MTTR of 4 h, with one repair crew per rack. The link
# between the racks has an MTBF of 2000 h and an MTTR of 2 h. A write needs a majority of all 3 votes. In a network partition, the
# larger rack continues if all of its members are up, and the smaller rack always stops.
# `figures.partitioned` is the share of time in which both racks have live members but cannot reach each other. That is not split
# brain, because at most one rack has quorum.
# All distributions are exponential, so the exact solver matches to nine digits, and the simulation within its confidence
# interval.
# Run: hasim verify scenarios/reference/Q1.yaml
#
# Source: a Markov chain of a static majority quorum over two racks. It was solved with PRISM 4.10 and, independently, with the
# GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Three quorum members in two racks (2 + 1)
architecture: quorum
nodes: 3
node:
  failures:
    hardware:
      mtbf: {exponential: {rate: 0.001/h}}
      mttr: {exponential: {rate: 0.25/h}}
network:
  racks:
    - {name: A, nodes: 2, crews: 1}
    - {name: B, nodes: 1, crews: 1}
  links:
    - {between: [A, B], mtbf: {exponential: {rate: 0.0005/h}}, mttr: {exponential: {rate: 0.5/h}}}
detection: immediate
failover: immediate
coverage: 100%
horizon: 8760h
expect:
  - {figure: unavailability, value: 7.1260314437316e-05, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.partitioned, value: 0.00099498932837683, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.62376120648384h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.unreliability, value: 0.22671756504037, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mttf, value: 34059.965369258h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: splitBrain.secondsPerYear, value: 0, within: {absolute: 1e-12}, source: at most one group has a majority}
