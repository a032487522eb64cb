# A model is trained on 16 servers at once, and the loss of any one stops the job.
#
# Such a job does not need high availability, because there is no service for a standby to take over. It needs checkpoints (the
# plan computes the best interval from the interruption rate) and one idle spare to replace a server under repair. Without the
# spare, all 16 wait for the technician. A second spare would almost never be used.
# Run: hasim plan scenarios/decisions/training-job.yaml
# Variant: training-job-four-servers.yaml.
title: Does a training job on 16 servers need a spare?
architecture: training
nodes: 16
node: {failures: {gpu: {mtbf: {exponential: 250d}, mttr: {exponential: 6h}, crew: false}}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: training, kind: training}]
  downtimeCost: $100/h
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: training}
  - {figure: recommendation.candidate.nodes, value: 17}
  - {figure: recommendation.because.0.decides, equals: downtimeCost}
