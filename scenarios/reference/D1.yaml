# Two sites have three servers each, of which two are needed. One site is active, and the other takes over on command.
#
# A site has an MTBF of 100,000 h and is rebuilt, with new servers, in 714 h. A server has an MTBF of 2000 h and an MTTR of 4 h,
# with one repair crew per site. Declaring the disaster takes 30 min, and the failover takes 15 min. One failover in ten needs
# four more hours of manual recovery, unless the first site is back sooner. Once both sites have been healthy for 25 h, the
# service fails back, with 5 min of downtime.
# `planned` is the downtime of failbacks. `figures.onRecoverySite` is the share of time in which the second site is the active
# one, whether it is up or not.
# Run: hasim verify scenarios/reference/D1.yaml
#
# Source: a Markov chain of two sites and a controller that declares disasters, fails over and fails back. It was solved with
# PRISM 4.10 and, independently, with the GTH algorithm (Grassmann, Taksar & Heyman, 1985).
title: Two sites with manual failover and failback
architecture: warm-standby
nodes: 6
service: {need: 2}
state: stateless
sites:
  - {name: main, nodes: 3, crews: 1, mtbf: {exponential: 100000h}, mttr: {exponential: {rate: 0.0014/h}}, detection: immediate, restart: immediate, destroys: true}
  - {name: recovery, nodes: 3, crews: 1, mtbf: {exponential: 100000h}, mttr: {exponential: {rate: 0.0014/h}}, detection: immediate, restart: immediate, destroys: true}
node:
  failures:
    hardware:
      mtbf: {exponential: 2000h}
      mttr: {exponential: 4h}
detection: immediate
failover: immediate
coverage: 100%
takeoverFailed: waits for a person
recovery:
  detect: immediate
  declare: {exponential: 30min}
  steps:
    - {name: failover, takes: {exponential: 15min}, success: 90%}
  manual: {exponential: 4h}
  failback: {after: {exponential: 25h}, takes: {exponential: 5min}}
  comeBack: {exponential: 15min}
  lag: immediate
horizon: 8760h
expect:
  - {figure: unavailability, value: 6.9256280972647e-5, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: planned, value: 0.010994167437470236h, within: 1e-9, source: "PRISM 4.10 and a GTH solver: a fraction of 1.2541829155225e-6, times 8766 h"}
  - {figure: figures.bothSitesDown, value: 5.0636476135459e-5, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.onRecoverySite, value: 0.0074507068009813, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.siteFailoversPerYear, value: 1.5091735836679e-5/h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: mission.downtime, value: 0.55239325731776h, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.missionSiteFailovers, value: 0.13228368343282, within: 1e-9, source: PRISM 4.10 and a GTH solver}
  - {figure: figures.missionSiteFailover, value: 0.1246890257928, within: 1e-9, source: PRISM 4.10 and a GTH solver}
