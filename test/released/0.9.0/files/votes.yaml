title: Does the pair survive the loss of its witness, its storage and its network?
architecture: active-passive
partitionClients: majority
quorum: {policy: majority, witness: {kind: node, in: node-2}}
storage: {kind: san, in: elsewhere}
network: {partitions: [{kind: split, nodes: [node-1], clients: both}]}
objectives:
  rto: {default: 2d, storage: any, network: any}
  rpo: {default: 2d, storage: any, network: any}
experiment:
  faults:
    - {at: 1min, kind: shutdown, target: witness, for: 1min}
    - {at: 10min, kind: shutdown, target: storage, for: 1min}
    - {at: 30min, kind: partition, target: primary, clients: majority, for: 1min}
