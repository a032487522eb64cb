# Variant of training-job.yaml with one input changed: the job uses 4 servers instead of 16.
#
# Failures are a quarter as frequent and fewer servers wait for each repair, so an idle spare costs more than it saves.
# Run: hasim plan scenarios/decisions/training-job-four-servers.yaml
title: Does a training job on 4 servers need a spare?
architecture: training
nodes: 4
node: {failures: {gpu: {mtbf: {exponential: 250d}, mttr: {exponential: 6h}, crew: false}}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: training, kind: training}]
  downtimeCost: $100/h
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: training}
  - {figure: recommendation.candidate.nodes, value: 4}
