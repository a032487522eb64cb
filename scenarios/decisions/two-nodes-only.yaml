# Two servers in two racks, and no third: who decides when they do not hear each other?
#
# Teaches what a witness is for. Without one, both go on writing when the link between them is cut. With fencing alone, the two race to switch
# each other off, and every failover waits for that. A third vote, however small, settles it in seconds.
# Twins: two-nodes-and-no-third-place.yaml and two-nodes-and-no-word-of-the-network.yaml.
title: What do two servers need so that they never both write?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 3y}}}}
network: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}]}
needs:
  objectives: {rto: 5min, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: a witness}
  - {figure: recommendation.safeguards.included.0.text, equals: a witness}
