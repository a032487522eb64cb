# No failover without fencing: a standby does not take over until it knows that the other server is off.
#
# Each server has an on-board fence device that shares the server's power supply. When the operating system hangs, the device
# powers the server off and the standby takes over immediately. When the power supply fails, the device fails too. The standby
# cannot tell whether the server is still writing, and waits half an hour for an operator to check. Each failure happens once a
# year.
# Try: remove failsWith, as with an external switched PDU.
title: What does it cost when a server takes its fence device along?
architecture: active-passive
nodes: 2
node:
  failures:
    power: {life: {exponential: 8766h}, repair: {exponential: 8h}, crew: false}
    os: {life: {exponential: 8766h}, repair: {exponential: 5min}, crew: false}
fencing: {action: immediate, success: 100%, confirm: {exponential: 30min}, failsWith: [power]}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: downtimeByPhase.manualRecovery, value: 1694.1s, within: 0.005, source: "once a year half an hour, or until the server is repaired: 1/(2/h + 1/8 h)"}
  - {figure: downtimeByOrigin.os, between: [0s, 5s], source: "shot and taken over at once; what is left is both lost at once"}
