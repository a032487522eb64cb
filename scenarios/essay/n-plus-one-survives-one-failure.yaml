# N+1 survives one failure, not two.
#
# Five services run on five servers, with a sixth as a spare. One lost server causes no outage; with two lost, one service waits
# for a repair. Each server is under repair for eight hours in a thousand, so two of six are down together for 0.1% of the time,
# which is the combined downtime of the five services. Without the spare it would be forty times as much.
# Try: the drill ../drills/n-plus-one-double-failure.yaml, or architecture: n+m with nodes: 7.
title: How many failures does one spare survive?
architecture: n+1
nodes: 6
node: {failures: {hardware: {life: {exponential: 1000h}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: unavailability, value: 0.000925003916084214, within: 1e-9, source: "1 − (1 − q)⁶ − 6q (1 − q)⁵ with q = 8/1008: two of six or more"}
  - {figure: perService.unavailability, value: 0.0001869767153965059, within: 1e-9, source: "of k lost, k − 1 services of five wait: binomial mean"}
