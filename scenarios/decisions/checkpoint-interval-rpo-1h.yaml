# Variant of checkpoint-interval-rpo-8h.yaml with one input changed: an interruption may lose at most an hour of work.
#
# A two-hour interval would preserve the most work, but now it must be 59 min 40 s. That costs half a day of work a year.
title: How often is a job saved of which an hour may be lost?
architecture: training
nodes: 16
node: {failures: {gpu: {life: {exponential: 250d}, repair: {exponential: 6h}, crew: false}}}
checkpoints: {every: 4h, takes: 20s}
needs:
  services: [{name: training, kind: training}]
  objectives: {rpo: 1h}
  downtimeCost: $100/h
  constraints: {repairContracts: [four-hour], maxNodes: 17}
expect:
  - {figure: recommendation.strategy, equals: none}
  - {figure: recommendation.candidate.architecture, equals: training}
  - {figure: recommendation.candidate.nodes, value: 17}
  - {figure: recommendation.checkpointEvery, value: 59min 40s, source: "1 h but for the 20 s in which a checkpoint is written"}
