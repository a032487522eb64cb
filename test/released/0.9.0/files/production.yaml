title: Does the shop meet its SLO in production?
architecture: active-passive
mtbf: 2y
mttr: 4h
failover: 30s
size: {cores: 8, memory: 64GB}
prices: cloud
environment: cloud
changes: {deploys: 40/month, failureRate: 1%, rollout: canary, rollback: 5min}
practices: [on-call]
calibration: {outageRate: 1.5, outageDuration: 0.6}
slo: {target: 99.9%, window: 30d, longerThan: 15min}
