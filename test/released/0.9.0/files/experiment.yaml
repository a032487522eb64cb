title: Do two servers carry the busy hour without the third?
architecture: active-active
nodes: 3
service: {demand: 2600/s, capacityPerNode: 1200/s, minimum: 50%}
experiment:
  lasts: 10min
  requests: {concurrency: 16, timeout: 10s}
  faults: [{at: 1min, kind: shutdown, target: one, for: 4min}]
  thresholds: [ttr < 1min]
