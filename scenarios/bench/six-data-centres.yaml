# Six data centers, some with frequent short outages and some with rare long ones: which to use, how many, and in which architecture?
#
# A planning problem with more than five hundred candidates.
title: Which of six data centers should we use, and with which architecture?
sites:
  - {name: north, kind: site, nodes: 1, mtbf: 20y, mttr: {exponential: 3d}}
  - {name: south, kind: site, nodes: 0, mtbf: 10y, mttr: {exponential: 1d}}
  - {name: east, kind: site, nodes: 0, mtbf: 30y, mttr: {exponential: 7d}}
  - {name: west, kind: site, nodes: 0, mtbf: 5y, mttr: {exponential: 12h}}
  - {name: hill, kind: site, nodes: 0, mtbf: 8y, mttr: {exponential: 2d}}
  - {name: coast, kind: site, nodes: 0, mtbf: 15y, mttr: {exponential: 4d}}
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {rto: {node: 5min, zone: 1h}}
  downtimeCost: $50/min
