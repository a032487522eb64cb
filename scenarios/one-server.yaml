# A single server without redundancy.
#
# This is the baseline for every redundant design. Expect most outages to be short application and operating system crashes that
# recover automatically. Most of the twenty minutes of annual downtime come from rare hardware failures: they hit 2.9% of servers
# a year, but last six hours because a technician has to travel to the site.
# Run: hasim run scenarios/one-server.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --repair-contract next-business-day (over an hour a year), or --arch active-passive to see what a second server gains.
title: Single server without redundancy
architecture: single
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {availability: 99.9%, rto: 4h}
downtimeCost: $200/h
