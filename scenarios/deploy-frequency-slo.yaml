# The deploy rate, not the servers, decides whether an SLO holds.
#
# A web tier in three zones, with canary releases and an on-call team. Servers hardly touch the error budget of 43 minutes in 30 days.
# Releases do. To find how many fit, run `hasim sweep` on this file with --vary changes.deploys=10/month,50/month,250/month.
title: How often may we deploy under a 99.9% SLO?
architecture: active-active
nodes: 6
service: {need: 4}
state: stateless
prices: cloud
sites:
  - {name: a, kind: zone, nodes: 2}
  - {name: b, kind: zone, nodes: 2}
  - {name: c, kind: zone, nodes: 2}
environment: cloud
changes: {deploys: 20/month, failureRate: 5%, rollout: canary, rollback: 10min}
practices: [on-call, overload-protection, dependency-fallbacks]
slo: {target: 99.9%, window: 30d, longerThan: 15min}
