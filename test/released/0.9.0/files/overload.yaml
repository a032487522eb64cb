title: Do two servers survive the retries of their clients?
scope: cluster
architecture: active-active
nodes: 3
state: stateless
service: {demand: 12/s, capacityPerNode: 10/s, minimum: 50%, maxUtilization: 90%}
changes: {deploys: 4/month, detection: 5min}
disruptions: [{kind: deploy, mended: 75s}]
requests:
  takes: 100ms
  timeout: 2s
  retries: 2
  backoff: 100ms
  retryBudget: 10%
  maxConnections: 4
  queueLimit: 25
  queueTimeout: 1s
  dropExpired: true
  balancer: least-connections
  warmup: {share: 50%, for: 5s}
experiment:
  lasts: 40s
  requests:
    retries: 1
    backoff: 200ms
    retryBudget: 20%
    maxConnections: 2
    queueLimit: 10
    queueTimeout: 500ms
    dropExpired: false
    balancer: round-robin
    warmup: {share: 80%, for: 2s}
  faults: [{at: 10s, kind: clientCut, target: one, for: 10s}]
  thresholds: [errorRate < 50%]
