# Variant of offsite-backup-fire.yaml with one input changed: the building's outage leaves the disks intact.
#
# The data is available again when the building is, so the backup can stay on site.
# Run: hasim plan scenarios/decisions/onsite-backup-disks-survive.yaml
title: Is an on-site backup enough if the disks survive a site outage?
nodes: 1
sites: [{name: house, kind: site, nodes: 1, destroys: false, mtbf: {exponential: 50y}, mttr: {exponential: 90d}}]
backup: {every: 24h, takes: 2h, in: house}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: archive, kind: stateful}]
  objectives: {rpo: 26h}
  constraints: {architectures: [backup-and-restore], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.id, equals: backup-and-restore/1/four-hour}
