# Heartbeats cost little: a third of a percent of a server's capacity.
#
# Four servers, each handling 1500 requests a second, exchange one heartbeat a second. Sending and answering them costs each
# server five requests a second, which leaves 1495. Four servers still carry the demand of 4000, and so do three.
# Try: capacityPerNode: 1000/s, for heartbeats every 10 ms, which cost a third of a server.
title: What do heartbeats cost a service?
architecture: active-active
nodes: 4
service: {demand: 4000/s, capacityPerNode: 1495/s, minimum: 70%}
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: {exponential: 3s}
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: served, between: [0.99999, 1], source: "3 × 1495 of 4000 are enough; two at once carry 74.75 %, for 5e-6 of the time"}
