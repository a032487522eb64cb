# A drill with two classes of fault, of which each target covers one.
architecture: active-passive
storage: {kind: san}
coverage: 100%
objectives: {rto: {node: 5m, storage: 30s}}
experiment:
  lasts: 1h
  faults:
    - {at: 1m, kind: shutdown, target: primary, for: 10m}
    - {at: 30m, kind: storageDisconnect, target: all, for: 2m}
