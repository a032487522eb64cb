# An internal CRM on a two-node Windows failover cluster. An outage of one minute is acceptable.
#
# The slow failovers, not the mean, decide whether an RTO is met. Ten missed heartbeats and a 25 s start-up add up to 35 s, yet
# one failover in forty takes longer than 60 s, and another one in forty waits for a reboot. Expect the RTO to be met in 95% of
# years, above the required 90%.
# Run: hasim run scenarios/internal-crm-60s-failover.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --rto 45s (missed), then add --detection '{heartbeat: {every: 1s, misses: 5}}' to meet it.
#
# Sources: Windows Server 2016 and later declare a node on the same subnet down after 10 missed heartbeats, 1 s apart
# (SameSubnetDelay, SameSubnetThreshold). The application's start-up time is assumed.
title: Internal CRM on a two-node cluster with a 60-second RTO
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 1s, misses: 10}}
failover: {lognormal: {mean: 25s, sigma: 0.4}}
standby: hot
repairContract: next-business-day
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {rto: 60s, availability: 99.9%}
downtimeCost: $500/h
