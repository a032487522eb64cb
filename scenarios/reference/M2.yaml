# A group of eight disks tolerates two concurrent disk failures.
#
# Each disk has an MTBF of 100,000 h. Disks are rebuilt one at a time, in 25 h. `figures.timeToDataLoss` is the mean time to data
# loss (MTTDL) of a new group, and `figures.missionDataLoss` is the probability of data loss within ten years. The server never
# fails.
# Run: hasim verify scenarios/reference/M2.yaml
#
# Source: a Markov chain of a storage group that tolerates a fixed number of concurrent disk failures. It was solved with PRISM
# 4.10 and, independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Data loss in eight disks with double parity
architecture: single
nodes: 1
node: {failures: {hardware: {mtbf: {exponential: 1000000000000y}, mttr: {exponential: 1h}}}}
detection: immediate
storage:
  kind: raid
  units: 8
  survives: 2
  mtbf: {exponential: 100000h}
  rebuild: {exponential: 25h}
  rebuilds: 1
  unreadable: 0%
  restore: {exponential: 10h}
horizon: 87600h
expect:
  - {figure: figures.timeToDataLoss, value: 4778614880.9524h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.missionDataLoss, value: 1.8321050166344e-5, within: 1e-9, source: PRISM 4.10 and a GTH solver}
