# Three members in two racks, without a witness, go down with the larger rack.
#
# The quorum is two of three, with two members in one rack and one in the other. When the small rack is lost, the two continue.
# When the large rack is lost, the remaining member has no majority and stops. The service is only as available as the large rack.
# Try: a third rack, or a witness elsewhere, to survive the loss of either rack.
title: What does a second rack help a majority of three?
architecture: quorum
nodes: 3
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: {exponential: 5s}
takeover: {exponential: 30s}
coverage: 100%
crews: unlimited
sites:
  - {name: large, kind: rack, nodes: 2, life: {exponential: 2y}, repair: {exponential: 3h}, detection: {exponential: 5s}, restart: immediate}
  - {name: small, kind: rack, nodes: 1, life: {exponential: 2y}, repair: {exponential: 3h}, detection: {exponential: 5s}, restart: immediate}
expect:
  - {figure: downtimeByOrigin.rack, between: [1.45h, 1.57h], source: "3 h of 2 y + 3 h of the large rack, and elections"}
