# Variant of two-node-witness.yaml with one input changed: there is no third site for a witness.
#
# Fencing then breaks the tie. The active node gets a head start of 30 s, so that the nodes do not fence each other.
# Run: hasim plan scenarios/decisions/two-node-fencing-without-witness.yaml
title: Preventing split brain in a two-node cluster without a third site
architecture: active-passive
nodes: 2
node: {failures: {hardware: {mtbf: {exponential: 3y}}}}
network: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: 5min, rpo: 0s}
  sites: {third: false}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: fencing}
  - {figure: recommendation.safeguards.included.0.text, equals: fencing}
