# Variant of checkpoint-interval-rpo-8h.yaml with one input changed: an interruption may lose at most an hour of work.
#
# A two-hour interval would preserve the most work, but now it must be 59 min 40 s. That costs half a day of work a year.
# Run: hasim plan scenarios/decisions/checkpoint-interval-rpo-1h.yaml
title: Checkpoint interval for a training job with a 1-hour RPO
architecture: training
nodes: 16
node: {failures: {gpu: {mtbf: {exponential: 250d}, mttr: {exponential: 6h}, crew: false}}}
checkpoints: {every: 4h, takes: 20s}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: training, kind: training}]
  objectives: {rpo: 1h}
  downtimeCost: $100/h
  constraints: {repairContracts: [four-hour], maxNodes: 17}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: training}
  - {figure: recommendation.candidate.nodes, value: 17}
  - {figure: recommendation.checkpointEvery, value: 59min 40s, source: "1 h minus the 20 s that it takes to write a checkpoint"}
