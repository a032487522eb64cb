# A PostgreSQL pair managed by Patroni: is the leader key's TTL too long for an RTO of 30 s?
#
# The platform determines how quickly a failure is detected. With Patroni's defaults, the key of a lost primary expires after 20
# to 30 s, an unresponsive host adds 2 s, and the clients' proxy checks twice, 3 s apart. More than half of the failures therefore
# miss an RTO of 30 s.
# Detection and takeover times are derived from Patroni's protocol for each failure mode. What Patroni does not control (coverage,
# the start-up of a repaired node) comes from the scenario, and the notes in the output say so.
# Expect clients to see outages of 23 to 40 s, one in forty to last until a reboot, and three RTO violations a year.
# Try: settings: {ttl: 20s, loopWait: 5s, retryTimeout: 5s, clients: {checkEvery: 1s}} for shorter outages. --rto-at server
# excludes the proxy.
title: Is Patroni's leader key kept too long for a recovery in half a minute?
architecture: active-passive
nodes: 2
platform: {name: patroni}
standby: hot
objectives: {rto: 30s}
