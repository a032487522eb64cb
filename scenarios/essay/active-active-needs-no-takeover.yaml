# Active-active needs no takeover, and the second server is useful every day.
#
# Two servers share 80 requests a second, and each can handle 100. When one is lost, half of the requests are still sent to it for
# ten seconds, but there is no outage unless both are lost. In normal operation the 99th percentile of latency is 50 ms, compared
# with nearly a quarter of a second on one server.
# Compare with active-passive-takeover-delay.yaml, where the second server is a standby.
title: What does a lost server cost where both are at work?
architecture: active-active
nodes: 2
service: {demand: 80/s, capacityPerNode: 100/s, minimum: 50%}
requests: {takes: 10ms}
node: {failures: {hardware: {life: {exponential: 100d}, repair: {exponential: 15min}, crew: false}}}
detection: {exponential: 10s}
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: unavailability, value: 1.109082419495065e-8, within: 1e-9, source: "q² with q = 910 s of 100 d and 910 s: both are lost at once"}
  - {figure: served, value: 0.9999988317455356, within: 1e-12, source: "1 − q² − u (1 − q): half of the requests for u = 10 s of that, for either server"}
  - {figure: figures.latencyP99, value: 51.564ms, within: 1e-3, source: "M/M/2 at 40 %: e^(−μt) (1 + C (1 − e^(−0.2μt))/0.2) = 0.01 with C = 8/35 (Erlang)"}
