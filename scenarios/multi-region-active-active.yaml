# A shop that takes orders in two regions: what does the loss of one region cost?
#
# Either region can carry the full demand. A region is lost once in ten years for five hours. The other keeps serving without any
# manual decision, so the shop is down only when both are lost. Writes that were not yet replicated are lost: five seconds on
# average, and more than 30 seconds one time in four hundred. With a standby region, the shop would be down until the disaster is
# declared.
# Try: architecture: hot-standby; or replication: {mode: sync}, which loses nothing but blocks writes until the lost region is
# given up.
title: What does the loss of a region cost when both serve?
architecture: multi-site
nodes: 4
node: {failures: {hardware: {life: {exponential: 4y}, repair: {exponential: 8h}}}}
detection: {exponential: 10s}
takeover: immediate
coverage: 100%
sites:
  - {name: east, kind: region, nodes: 2, life: {exponential: 10y}, repair: {exponential: 5h}, detection: {exponential: 150s}, redirect: {exponential: 60s}, restart: {exponential: 10min}}
  - {name: west, kind: region, nodes: 2, life: {exponential: 10y}, repair: {exponential: 5h}, detection: {exponential: 150s}, redirect: {exponential: 60s}, restart: {exponential: 10min}}
service: {need: 1}
replication: {mode: async, lag: {exponential: 5s}}
objectives: {rpo: 30s}
expect:
  - {figure: rpo.lossPerIncident.mean, value: 5s, within: 1e-9, source: the lag}
  - {figure: rpo.violationsPerYear, value: 0.00049632, within: 1e-4, source: "2 regions in 10 years, and all servers of one within 8 h, 4 · 8 h/(4 y)², times exp(-6)"}
  - {figure: rpo.verdict, equals: met}
