# An old server room is down for a day every other year, and a new one almost never. Operators fail back when both are up.
#
# It matters which site is the primary. With the new room, disaster recovery is needed once in a lifetime. With the old room it is
# needed every other year, each time with a manual declaration and a second outage for the failback.
# Run: hasim plan scenarios/decisions/primary-site-choice.yaml
# Variant: primary-site-after-renovation.yaml.
title: Which of two server rooms should be the primary?
nodes: 2
sites:
  - {name: old, kind: site, nodes: 1, mtbf: {exponential: 2y}, mttr: {exponential: 24h}}
  - {name: new, kind: site, nodes: 1, mtbf: {exponential: 100y}, mttr: {exponential: 24h}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: files, kind: stateful}]
  downtimeCost: $10k/h
  constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2, settings: false}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.scenario.sites.0.name, equals: new}
