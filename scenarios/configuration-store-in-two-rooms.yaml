# A three-member configuration store with two members in one room and one in another.
#
# Every write needs two of three members, so the single member can never continue alone: it stops when the link between the rooms
# fails. When the larger room has lost a member, quorum depends on that link. Compare with all three in one room (remove network)
# and with three rooms (nodes: 1 in each): only the third room makes a link failure harmless.
# Expect no split-brain, because two majorities cannot exist, and some downtime in the phase quorumLost.
title: A configuration store of three members in two rooms
architecture: quorum
nodes: 3
network:
  racks:
    - {name: here, nodes: 2}
    - {name: there, nodes: 1}
  switch: {}
detection: {heartbeat: {every: 100ms, misses: 10}}
takeover: {uniform: [100ms, 1s]}
coverage: 99.9%
repairContract: four-hour
