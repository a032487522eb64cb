# Web servers for 4000 requests a second, of which some may have to wait for an hour a month.
#
# Each server carries 1500, and with six requests in ten answered the service counts as up. Teaches what degraded time is for: two servers
# are up all the while, and always short. Three carry everything, and are short only while one of them is repaired: a few minutes a month.
# Its twin: web-tier-often-short.yaml.
title: How many web servers does it take if requests may wait for an hour a month?
needs:
  services: [{name: web, kind: stateless, demand: 4000/s, capacityPerNode: 1500/s, minimum: 60%}]
  objectives: {availability: 99.9%, degraded: 1h/month}
  constraints: {repairContracts: [four-hour]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.candidate.nodes, value: 3}
  - {figure: recommendation.because.1.decides, equals: degraded}
