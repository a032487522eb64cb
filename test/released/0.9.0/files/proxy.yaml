title: Does the proxy skip a dead server?
architecture: active-active
nodes: 3
state: stateless
service: {demand: 12/s, capacityPerNode: 10/s}
requests: {takes: 100ms, timeout: 2s, maxFails: 1, failTimeout: 10s, connectRetries: 2, unmodeled: [ip_hash]}
experiment:
  lasts: 40s
  requests: {maxFails: 2, failTimeout: 5s, connectRetries: 1, unmodeled: [slow_start]}
  faults: [{at: 10s, kind: shutdown, target: one, for: 10s}]
  thresholds: [errorRate < 50%]
