# Three replicas in one rack are as good as five, because rack failures dominate.
#
# Three members with a quorum of two share a rack that fails once in two years for three hours. Those 3 h in 17,535 are nearly all
# of the downtime; the rest is elections. The rack causes the same downtime in five-replicas-in-one-rack.yaml.
# Try: three racks, as in three-zones-survive-one.yaml.
title: What are three replicas in one rack worth?
architecture: quorum
nodes: 3
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: {exponential: 5s}
takeover: {exponential: 30s}
coverage: 100%
crews: unlimited
sites: [{name: rack, kind: rack, nodes: 3, life: {exponential: 2y}, repair: {exponential: 3h}, detection: {exponential: 5s}, restart: immediate}]
expect:
  - {figure: downtimeByOrigin.rack, between: [1.45h, 1.56h], source: "3 h of 2 y + 3 h, and the election after it"}
  - {figure: unavailability, between: [0.000165, 0.000185], source: "0.0001711 is the rack; the rest are elections of half a minute"}
