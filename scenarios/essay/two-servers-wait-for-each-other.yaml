# After both servers of a pair were down, the service returns only when both are back.
#
# With two_node either server may continue alone, but after a full stop neither may start alone (wait_for_all): it cannot tell a
# dead peer from one that is serving behind a partition. The pair is therefore down three times as long as both servers are.
# Try: waitForAll: false, with reliable fencing; or a third vote: device: {algorithm: ffsplit, kind: cloud}.
title: What does wait_for_all cost a pair?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 1000h}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
quorum: {policy: votequorum, twoNode: true, stop: immediate}
expect:
  - figure: unavailability
    value: 0.00018796466264342303
    within: 1e-9
    source: "balance of both, one, none and one that waits, f = 1/1000 h, r = 1/8 h: one = 2f/r, none = one f/2r, waits = 2r none/(f + r)"
