title: The platforms' settings for writes on disk, synchronous standbys and membership
stack:
  services:
    sentinel: {architecture: active-passive, nodes: 3, platform: {name: sentinel, settings: {appendOnly: true, saveEvery: 5min}}}
    kafka: {architecture: quorum, platform: {name: kafka, settings: {flushEvery: 1s}}}
    patroni:
      architecture: active-passive
      nodes: 3
      platform: {name: patroni, settings: {synchronousMode: true, synchronousNodeCount: 2}}
    proxmox: {architecture: n+1, platform: {name: proxmox, settings: {membership: 20s}}}
