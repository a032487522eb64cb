# A server and its backup are in one building, which burns down once in fifty years.
#
# The location of a backup matters. This one is recent enough, but it burns with the server. Off site, it saves all but a day's
# work.
# Run: hasim plan scenarios/decisions/offsite-backup-fire.yaml
# Variant: onsite-backup-disks-survive.yaml.
title: Is an on-site backup enough if the building can burn down?
nodes: 1
sites: [{name: house, kind: site, nodes: 1, destroys: true, mtbf: {exponential: 50y}, mttr: {exponential: 90d}}]
backup: {every: 24h, takes: 2h, in: house}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{name: archive, kind: stateful}]
  objectives: {rpo: 26h}
  constraints: {architectures: [backup-and-restore], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: recommendation.candidate.settings, equals: the backup at another place}
