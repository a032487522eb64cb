# A file server with a second machine in the rack that stays powered off until it is needed.
#
# A cold standby does not wear and uses no power, but it must boot and check its disks before it can serve. Expect each failover
# to take 15 minutes instead of 30 seconds, and these waits to make up most of the annual downtime.
# Run: hasim run scenarios/cold-standby.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --standby hot --failover-time 30s. Keeping the standby running saves seven eighths of the downtime.
#
# Sources: virtual machines boot in 1 to 5 min, and a server with firmware checks takes longer; a full file system check takes 1
# to 10 min per terabyte. All are assumed. For an idle machine that turns out to be broken when it is powered on, see
# latent-standby.yaml.
title: File server with a cold standby
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 10s, misses: 3}}
failover: {lognormal: {mean: 15min, sigma: 0.4}}
coverage: 95%
standby: cold
repairContract: next-business-day
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.9%, rto: 1h}
downtimeCost: $1000/h
