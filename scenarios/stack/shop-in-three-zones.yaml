# A shop on Kubernetes in three zones: web pods, PostgreSQL with Patroni and a cache, plus a managed load balancer and sign-in.
#
# The sign-in service has more downtime than all self-hosted services together, so no number of web or database replicas reaches
# 99.95%. Without the cache the shop is only slower, except in the one cache outage in ten in which the database cannot handle the
# extra load.
# Run: hasim run scenarios/stack/shop-in-three-zones.yaml
# Try: add a second sign-in service, and make `web` depend on `{anyOf: [sign-in, mail code]}`.
#
# Sources: managed services have the availability in their provider's SLA (which promises credits, not uptime), and the length of
# their outages is assumed. Everything else comes from the presets.
title: Web shop on Kubernetes in three zones
scope: cluster # leave out the outages of the network, the racks and the site
stack:
  sites: [{name: zone a, kind: zone}, {name: zone b, kind: zone}, {name: zone c, kind: zone}]
  services:
    load balancer: {availability: 99.99%, dependsOn: [web]}
    web:
      architecture: active-active
      nodes: 3
      in: [zone a, zone b, zone c]
      service: {need: 2}
      state: stateless
      platform: {name: kubernetes}
      dependsOn: [database, sign-in, {name: cache, hard: false, takesDown: 10%}]
    database: {architecture: active-passive, in: {zone a: 1, zone b: 1}, platform: {name: patroni}}
    cache: {architecture: single, in: {zone c: 1}, state: stateless}
    sign-in: {availability: 99.9%, outage: 45min}
repairContract: four-hour
objectives: {availability: 99.95%, rto: 5min}
downtimeCost: $300/min
expect:
  - {figure: ceiling, value: 0.9989001, within: 1e-12, source: 0.9999 × 0.999}
  - {figure: objectives.0.verdict, equals: missed}
