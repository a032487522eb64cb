# A dead process is detected in a second, a dead host in twenty, and a gray failure only when someone complains.
#
# A dead process closes its connections, so its peers know at once. A dead host is silent and is detected only by a timeout. A
# gray failure, such as 50% packet loss or a slow disk, does not stop the heartbeats. Each happens once a year and has a takeover
# of ten seconds, yet the first costs 11 s a year, the second 30 s and the third an hour.
# Try: gray: {detection: {exponential: 1min}}, as with a health check that sends real requests.
title: Does it matter how a node fails?
architecture: active-passive
nodes: 2
node:
  failures:
    process: {life: {exponential: 8766h}, detection: {exponential: 1s}, repair: {exponential: 10s}, crew: false}
    host: {life: {exponential: 8766h}, detection: {exponential: 20s}, repair: {exponential: 5min}, crew: false}
    gray: {life: {exponential: 8766h}, detection: {exponential: 1h}, repair: {exponential: 5min}, crew: false}
takeover: {exponential: 10s}
coverage: 100%
crews: unlimited
expect:
  - {figure: downtimeByOrigin.process, value: 11s, within: 0.01, source: 1 s until it is seen and 10 s of takeover}
  - {figure: downtimeByOrigin.host, value: 30s, within: 0.01, source: 20 s until it is seen and 10 s of takeover}
  - {figure: downtimeByOrigin.gray, value: 3610s, within: 0.01, source: 1 h until it is seen and 10 s of takeover}
