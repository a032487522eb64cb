# Variant of primary-site-choice.yaml with one input changed: the old room has been renovated and fails once in a thousand years.
#
# The old room is then the primary site, and the new one the standby.
# Run: hasim plan scenarios/decisions/primary-site-after-renovation.yaml
title: Which server room should be the primary once the old one is renovated?
nodes: 2
sites:
  - {name: old, kind: site, nodes: 1, mtbf: {exponential: 1000y}, mttr: {exponential: 24h}}
  - {name: new, kind: site, nodes: 1, mtbf: {exponential: 100y}, mttr: {exponential: 24h}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: files, kind: stateful}]
  downtimeCost: $10k/h
  constraints: {architectures: [hot-standby], repairContracts: [four-hour], maxNodes: 2, settings: false}
expect:
  - {figure: recommendation.choice, equals: both}
  - {figure: recommendation.candidate.architecture, equals: hot-standby}
  - {figure: recommendation.scenario.sites.0.name, equals: old}
