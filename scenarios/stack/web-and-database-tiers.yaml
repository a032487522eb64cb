# Three web servers of which two are needed, one database server, and a third-party sign-in service.
#
# Each server fails every 1000 h and is repaired in 10 h with unlimited crews, so it is down for q = 1/101 of the time.
# Source: the web tier's unavailability is w = 3q²(1 − q) + q³, and the stack's is 1 − (1 − w)(1 − q) 0.999. The stack's outage
# rate is the sum of each tier's outage rate times the probability that the other tiers are up.
title: A tier of three servers, a database on one, and a sign-in
stack:
  services:
    web: {architecture: active-active, nodes: 3, service: {need: 2}, dependsOn: [database, sign-in]}
    database: {architecture: single}
    sign-in: {availability: 99.9%, outage: 2h}
node: {failures: {hardware: {life: 1000h, repair: {exponential: 10h}}}}
crews: unlimited
detection: immediate
takeover: immediate
coverage: 100%
expect:
  - {figure: services.web.own.unavailability, value: 2.92147634526220978e-4, within: 1e-12, source: w above}
  - {figure: unavailability, value: 0.011180054937516529, within: 1e-12, source: the formula above}
  - {figure: outagesPerYear, value: 13.511263578544157, within: 1e-12, source: the sum above}
  - {figure: ceiling, value: 99.9%, within: 1e-12, source: the sign-in alone}
