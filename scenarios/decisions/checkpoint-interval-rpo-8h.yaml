# A model is trained on 16 servers with a checkpoint every four hours, because up to eight hours of work may be lost.
#
# The best checkpoint interval can be much shorter than the RPO requires. The job is interrupted every 15.6 days of run time, and
# a checkpoint pauses it for only 20 s, so a checkpoint every two hours saves more than it costs. The plan therefore changes the
# scenario's interval.
# Run: hasim plan scenarios/decisions/checkpoint-interval-rpo-8h.yaml
# Variant: checkpoint-interval-rpo-1h.yaml.
title: Checkpoint interval for a training job with an 8-hour RPO
architecture: training
nodes: 16
node: {failures: {gpu: {mtbf: {exponential: 250d}, mttr: {exponential: 6h}, crew: false}}}
checkpoints: {every: 4h, takes: 20s}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: training, kind: training}]
  objectives: {rpo: 8h}
  downtimeCost: $100/h
  constraints: {repairContracts: [four-hour], maxNodes: 17}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: training}
  - {figure: recommendation.candidate.nodes, value: 17}
  - figure: recommendation.checkpointEvery
    value: 7335.14194753009s
    within: 1e-12
    source: "x·M with (1 − x)·e^x = e^(−20 s/M), M = 250 d/16: Daly's optimum for random interruptions"
