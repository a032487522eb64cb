# Variant of two-node-witness.yaml with one input changed: the network between the nodes is not specified.
#
# Any network can be partitioned, whether or not the scenario describes it. The pair therefore still gets a witness, along with a
# synchronous replica and a backup.
# Run: hasim plan scenarios/decisions/two-node-network-unspecified.yaml
# Try: --waive fencing. The plan then reports the risk of split brain.
title: Preventing split brain in a two-node cluster on an unspecified network
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 3y}}}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: 5min, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.safeguards.included.0.text, equals: a witness}
