# High availability within one room does not survive the loss of the room.
#
# Two servers that fail over in 30 s share a room that overheats once in two years and is back after a day and a half. The room
# causes nearly all of the downtime: 36 h in 17,532, or 0.2%. A third server would not reduce it.
# Compare with dr-in-another-room.yaml, which accepts minutes of downtime to save days.
title: Does a pair in one room survive the room?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: {exponential: 5s}
takeover: {exponential: 30s}
coverage: 100%
crews: unlimited
sites: [{name: room, kind: room, nodes: 2, life: {exponential: 2y}, repair: {exponential: 36h}, detection: {exponential: 5s}, restart: immediate}]
expect:
  - {figure: unavailability, between: [0.0020, 0.0021], source: "36 h of 2 y + 36 h is 0.0020492; the pair adds 5 s and 30 s of each failure"}
  - {figure: downtimeByOrigin.room, between: [17.5h, 18.5h], source: 0.0020492 of 8766 h}
