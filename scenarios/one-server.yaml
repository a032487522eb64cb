# A single server without redundancy.
#
# This is the baseline for every redundant design. Expect most outages to be short application and operating system crashes that
# recover automatically. Most of the twenty minutes of annual downtime come from rare hardware failures: 2.9% a year, but six
# hours each, because a technician has to travel to the site.
# Try: --repair-contract next-business-day (over an hour a year), or --arch active-passive to see what a second server gains.
title: How much downtime does a single server cause?
architecture: single
repairContract: four-hour
objectives: {availability: 99.9%, rto: 4h}
downtimeCost: $200/h
