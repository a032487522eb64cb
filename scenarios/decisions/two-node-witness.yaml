# Two servers in two racks, and no third server: what breaks the tie when they lose contact?
#
# This is the case for a witness. Without one, both servers keep writing when the link between them fails. With fencing alone,
# they race to fence each other, and every failover waits for that. A third vote, however small, resolves the partition in
# seconds.
# Run: hasim plan scenarios/decisions/two-node-witness.yaml
# Variants: two-node-fencing-without-witness.yaml, two-node-network-unspecified.yaml.
title: Preventing split brain in a two-node cluster
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 3y}}}}
network: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: 5min, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: a witness}
  - {figure: recommendation.safeguards.included.0.text, equals: a witness}
