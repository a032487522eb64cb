# A shop in one region, with a replica in another that lags by a second. How much data is lost with the region?
#
# Nearly always that one second. But the link between the regions also fails, for half a day every nine months, and only half of
# its bandwidth is free for catching up. For a full day after the link fails, the replica lags by up to twelve hours. One region
# failure in 260 falls on such a day and loses hours of orders. The mean data loss is therefore minutes, not a second, and a
# recovery plan that promises one second should mention this exception.
# Try: `line: {used: 90%}`, which leaves little bandwidth for catching up; or mode: sync, which blocks writes at each link failure
# until the primary continues alone.
title: What does a cut line cost when the region is lost?
architecture: warm-standby
nodes: 4
service: {need: 1}
node: {failures: {hardware: {life: {exponential: 1000000y}, repair: {exponential: 1h}}}}
detection: {exponential: 10s}
takeover: immediate
coverage: 100%
sites:
  - {name: Frankfurt, kind: region, nodes: 2, life: {exponential: 10y}, repair: {exponential: 5h}, detection: {exponential: 90s}, restart: immediate}
  - {name: Dublin, kind: region, nodes: 2, fails: false}
recovery:
  detect: {exponential: 90s}
  declare: immediate
  steps: [{name: scaleUp, takes: {exponential: 15min}, success: 100%}]
  failback: {after: {exponential: 1d}, takes: immediate}
replication:
  mode: async
  lag: {exponential: 1s}
  distance: 1000km
  line: {kind: fibre, repair: {exponential: 12h}, used: 50%}
objectives: {rpo: 1min}
expect:
  - {figure: rpo.lossPerIncident.p50, value: 0.7s, within: 0.01, source: "the lag, 7 ms of it on the way: 1 s times ln 2"}
  - {figure: rpo.lossPerIncident.mean, value: 166.3s, within: 0.01, source: "1.4 cuts in 1000 km and a year, each 12 h and 12 h more to catch up: 24 h in 6273 h with a copy that is 12 h old, and else 1 s"}
  - {figure: rpo.violationsPerYear, value: 0.00038, within: 0.01, source: a region lost in ten years times 24 h in 6273 h}
