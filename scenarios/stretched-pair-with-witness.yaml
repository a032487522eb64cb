# A database pair stretched over two sites, with a witness at a third site.
#
# When the primary's site is lost, the standby and the witness have two of three votes, and the standby takes over in seconds.
# When the witness's site is lost, the pair still has quorum, so that site can be small, cheap and down ten times as often as the
# others. A healthy node stops only when one site and the witness are down together. That case cannot be resolved automatically,
# because a node with one vote of three cannot tell whether the others are running.
# Try: `in: west`, so that one site holds two votes. hasim warns about it, and the outage lasts until that site is repaired.
title: What does a witness at a third site save?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 1000000y}, repair: {exponential: 1h}}}}
detection: {exponential: 10s}
takeover: {exponential: 20s}
coverage: 100%
crews: unlimited
sites:
  - {name: west, nodes: 1, life: {exponential: 1y}, repair: {exponential: 10h}, detection: {exponential: 10s}, restart: immediate}
  - {name: east, nodes: 1, life: {exponential: 1y}, repair: {exponential: 10h}, detection: {exponential: 10s}, restart: immediate}
  - {name: third, nodes: 0, life: {exponential: 36d}, repair: {exponential: 10h}}
quorum: {stop: immediate, witness: {life: {exponential: 1000000y}, repair: {exponential: 1h}, in: third}}
expect:
  - {figure: unavailability, value: 2.829e-5, within: 0.005, source: "two of three places out at once, 2·a·(1 - a)·t + a² with a = 10 h in 8776 h and t = 10 h in 874 h, and 30 s at the loss of the primary's site, once a year"}
