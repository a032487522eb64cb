# Six data centers, some with frequent short outages and some with rare long ones: which to use, how many, and in which architecture?
#
# A planning problem with more than five hundred candidates.
title: Which of six data centers should we use, and with which architecture?
sites:
  - {name: north, kind: site, nodes: 1, life: 20y, repair: {exponential: 3d}}
  - {name: south, kind: site, nodes: 0, life: 10y, repair: {exponential: 1d}}
  - {name: east, kind: site, nodes: 0, life: 30y, repair: {exponential: 7d}}
  - {name: west, kind: site, nodes: 0, life: 5y, repair: {exponential: 12h}}
  - {name: hill, kind: site, nodes: 0, life: 8y, repair: {exponential: 2d}}
  - {name: coast, kind: site, nodes: 0, life: 15y, repair: {exponential: 4d}}
needs:
  objectives: {rto: {node: 5min, zone: 1h}}
  downtimeCost: $50/min
