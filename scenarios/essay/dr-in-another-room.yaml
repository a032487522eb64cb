# Disaster recovery survives the loss of a room. It is slower than a failover, but much faster than repairing the room.
#
# The two servers of ha-in-one-room.yaml are placed in separate rooms. An operator takes 45 minutes to decide, and the recovery
# steps take 15. A room failure costs an hour instead of a day and a half. A server failure costs the same hour, because there is
# no failover within a room.
# Try: nodes: 4, two in each room. A server failure then costs seconds, and a room failure an hour.
title: Does a copy in another room survive the room?
architecture: hot-standby
nodes: 2
state: stateless
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: {exponential: 5s}
takeover: {exponential: 30s}
coverage: 100%
crews: unlimited
sites:
  - {name: east, kind: room, nodes: 1, life: {exponential: 2y}, repair: {exponential: 36h}, detection: {exponential: 5s}, restart: immediate}
  - {name: west, kind: room, nodes: 1, life: {exponential: 2y}, repair: {exponential: 36h}, detection: {exponential: 5s}, restart: immediate}
recovery:
  detect: {exponential: 90s}
  declare: {exponential: 45min}
  steps: [{name: failover, takes: {exponential: 15min}, success: 100%}]
  failback: never
  comeBack: {exponential: 1h}
  lag: immediate
expect:
  - {figure: unavailability, between: [0.0001, 0.00025], source: "1.5 failures a year of about an hour until the copy serves, 1.0/8766 each, and both down at once"}
  - {figure: downtimeByOrigin.room, between: [0.3h, 0.6h], source: an hour every two years}
