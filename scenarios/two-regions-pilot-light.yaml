# A shop runs in one region. A second region holds an up-to-date copy of its data, with the servers powered off.
#
# Disaster recovery time is mostly human decisions and waiting: starting the servers is the smaller part of the 90 minutes that a
# region failure costs. Disaster recovery is also separate from high availability: a failed server is replaced within its own
# region in a minute. Look at the RTO section of --details and at the share of outages within the RTO, not at the mean.
# Run: hasim run scenarios/two-regions-pilot-light.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --arch warm-standby. Or add `declare: {lognormal: {mean: 10min, sigma: 0.5}}` under `recovery`, for an on-call engineer
# with the authority to decide.
#
# Sources: the region figures are assumptions based on public post-mortems; recovery times are those of models/recovery.yaml. The
# recovery is tested every quarter.
title: Web shop with a pilot light in a second region
architecture: pilot-light
nodes: 6
service: {need: 2}
sites:
  - {name: Frankfurt, kind: region, nodes: 3}
  - {name: Dublin, kind: region, nodes: 3}
recovery:
  tests: {every: 90d}
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {rto: 2h, rpo: 5s}
downtimeCost: $500/min
