$schema: ./hasim.schema.json
title: Does a pair in one room do for the shop?
description: Every key that a pair of servers may have.
architecture: active-passive
nodes: 2
state: stateful
standby: hot
node:
  failures:
    hardware: {life: 2y}
    os: {life: {weibull: {mean: 4000h, shape: 1.5}}, repair: 5min, detection: 2s}
    disk: {every: {exponential: {rate: 4%/y}}, recovery: failover, crew: false, repair: {lognormal: {mean: 1h, sigma: 0.5}}}
detection: {heartbeat: {every: 1s, misses: 3}}
takeover: {lognormal: {p50: 10s, p95: 40s}}
coverage: 97.5%
manualRecovery: {exponential: 1.5h}
repairContract: four-hour
crews: 1
workingHours: {days: 5, hours: 8h, holidays: 10}
spareParts: {stock: 1, reorder: 14d}
operator: {error: 5%}
commonCause: {every: 20y, repair: {uniform: [1h, 6h]}, crew: false}
network: {racks: [{name: left, nodes: 1}, {name: right, nodes: 1}], rings: 2}
quorum: {policy: votequorum, twoNode: true}
fencing: {delayIfServing: 15s}
replication: {mode: async, lag: 1s}
backup: {every: 24h, takes: 3h}
corruption: {every: 5y, found: 30min, restore: 90min}
maintenance: [{kind: patching, every: 90d}]
horizon: 5y
warmup: 30d
seed: 7
objectives: {availability: 99.9%, rto: 5min, rtoFrom: disruption, rpo: {node: 10s, corruption: 30h}, compliance: 90%}
downtimeCost: {flat: $100/min, busy: {costs: $500/min, hours: 8, days: 5}}
slaCredit: {fee: $40k/month, below: {99.99%: 10%, 99%: 30%}}
prices: {like: own-hardware, server: $9000}
