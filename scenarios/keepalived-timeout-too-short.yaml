# Each machine of a keepalived pair stalls for 5 s once a week. Is a timeout of three advertisements too short?
#
# With one advertisement a second, every stall of the master causes a failover. One failover in forty fails, and the service is
# then down until the old master rejoins. With one advertisement every 3 s, no stall causes a failover; longer intervals only
# delay the detection of real failures.
# Try: hasim sweep with --vary advert=1s,3s,10s,30s, and again with --coverage 100%.
title: Stalls of 5 s once a week - is the timeout of keepalived too tight?
architecture: active-passive
platform: {name: keepalived, settings: {advert: 3s}}
node: {failures: {os: {life: 30d, repair: 5min}}}
stalls: {lasts: 5s, every: 7d, rejoin: 5min}
coverage: 97.5%
objectives: {rtoAt: server}
expect:
  - {figure: downtimeByOrigin.stall, between: [235s, 287s], source: "52.2 stalls of the master a year, 5 s each: 261 s; the backup waits 6.6 s at least"}
