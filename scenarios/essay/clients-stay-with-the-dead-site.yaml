# Clients keep using a failed site until its DNS record expires.
#
# Two sites share the requests, and each is lost every 1000 h for five hours. Three health checks, 30 s apart, detect the failure
# after 90 s, and DNS then returns the other site. But clients query DNS again only when their cached record expires, up to five
# minutes later. Each site failure therefore loses half of the requests for six minutes. That is 55 min of requests a year, while
# both sites are down together for only 13 min.
# Try: redirect: {exponential: 30s} for a shorter TTL; or 5h, for programs that resolve a name once and cache it (as Java may).
title: How long do clients go on asking a lost site?
architecture: multi-site
nodes: 2
state: stateless
takeover: immediate
coverage: 100%
node: {failures: {hardware: {life: {exponential: 1000000000y}, repair: {exponential: 1h}}}}
sites:
  - {name: first, nodes: 1, life: {exponential: 1000h}, repair: {exponential: 5h}, detection: {exponential: 90s}, redirect: {exponential: 5min}, restart: immediate}
  - {name: second, nodes: 1, life: {exponential: 1000h}, repair: {exponential: 5h}, detection: {exponential: 90s}, redirect: {exponential: 5min}, restart: immediate}
expect:
  - figure: served
    value: 0.99986974638
    within: 1e-8
    source: "1 − q² − a (1 − q) with q = 5/1005; a = (90 s + 1/(1/5 min + 1/5 h) where the site is still lost then, 200 in 201) of 1005 h"
