# What strikes many nodes at once: it stops the whole service though each node runs, or takes some of the nodes.
disruption:
  # The rates of release, configuration, overload, dependency and network are derived, not counted. Together they give 3.3 outages a year of 2 h,
  # which with a zone and a region is the median downtime of 13 status pages (critical incidents) and 7 probed sites, about 7 h. That total is
  # divided roughly as the causes of 396 incidents at Google Cloud, GitHub and Azure.
  # The causes of the first two are model-labelled; those of Azure were labelled by the authors of atlarge-research/llm-cloud-incident-extraction.
  release:
    every: {value: 9 months, low: 4y, high: 2 months, grade: measured, source: "status pages and probes; releases and latent bugs began about 40% of the incidents (causes model-labelled; the split from configuration is assumed)"}
    found: {value: {lognormal: {mean: 30min, sigma: 1}}, low: {lognormal: {mean: 5min, sigma: 1}}, high: {lognormal: {mean: 1h, sigma: 1}}, grade: assumed, source: "alerts, then triage; the records give only the length of the whole outage"}
    mended: {value: {lognormal: {mean: 90min, sigma: 1.3}}, low: {lognormal: {mean: 20min, sigma: 1.3}}, high: {lognormal: {mean: 4h, sigma: 1.3}}, grade: measured, source: "GitHub's major incidents from a change, 2024 and 2025 (causes model-labelled): 118 min on average, less the time to notice; sigma of 13 status pages"}
  configuration:
    every: {value: 15 months, low: 6y, high: 3 months, grade: measured, source: "status pages and probes; configuration, maintenance and certificates began about 25% of the incidents (causes model-labelled; the split from releases is assumed)"}
    found: {value: {lognormal: {mean: 30min, sigma: 1}}, low: {lognormal: {mean: 5min, sigma: 1}}, high: {lognormal: {mean: 1h, sigma: 1}}, grade: assumed, source: "alerts, then triage; the records give only the length of the whole outage"}
    mended: {value: {lognormal: {mean: 90min, sigma: 1.3}}, low: {lognormal: {mean: 20min, sigma: 1.3}}, high: {lognormal: {mean: 4h, sigma: 1.3}}, grade: measured, source: "GitHub's major incidents from a change, 2024 and 2025 (causes model-labelled): 118 min on average, less the time to notice; sigma of 13 status pages"}
  overload:
    every: {value: 20 months, low: 8y, high: 4 months, grade: measured, source: "status pages and probes; overload began 14 to 20% of the incidents at Google Cloud, GitHub and Azure (causes partly model-labelled)"}
    found: {value: {lognormal: {mean: 30min, sigma: 1}}, low: {lognormal: {mean: 5min, sigma: 1}}, high: {lognormal: {mean: 1h, sigma: 1}}, grade: assumed, source: "alerts, then triage; the records give only the length of the whole outage"}
    mended: {value: {lognormal: {mean: 90min, sigma: 1.3}}, low: {lognormal: {mean: 20min, sigma: 1.3}}, high: {lognormal: {mean: 4h, sigma: 1.3}}, grade: assumed, source: "as long as an outage from a change"}
  dependency:
    every: {value: 30 months, low: 12y, high: 6 months, grade: measured, source: "status pages and probes; a dependency began 5 to 16% of the incidents at Google Cloud, GitHub and Azure (causes partly model-labelled)"}
    found: {value: 0s, grade: assumed, source: "its operator, not the service's team, notices and fixes it"}
    mended: {value: {lognormal: {mean: 2h, sigma: 1.3}}, low: {lognormal: {mean: 30min, sigma: 1.3}}, high: {lognormal: {mean: 5h, sigma: 1.3}}, grade: measured, source: "Google Cloud, outages of several regions at once, 2022 to 2024: 116 min on average; sigma of 13 status pages"}
  network:
    every: {value: 5y, low: 20y, high: 1y, grade: measured, source: "status pages and probes; network links and devices began 4 to 8% of the incidents at Google Cloud and GitHub (causes model-labelled)"}
    found: {value: 0s, grade: assumed, source: "its operator, not the service's team, notices and fixes it"}
    mended: {value: {lognormal: {mean: 2h, sigma: 1.3}}, low: {lognormal: {mean: 30min, sigma: 1.3}}, high: {lognormal: {mean: 5h, sigma: 1.3}}, grade: assumed, source: "as long as other outages on status pages"}
  storage:
    every: {value: 20y, low: 50y, high: 5y, grade: assumed, source: "the volume or array that holds the data is unreachable, as storage.san.head; no data is lost"}
    found: {value: 0s, grade: assumed, source: "its operator, not the service's team, notices and fixes it"}
    mended: {value: {lognormal: {mean: 4h, sigma: 1.3}}, low: {lognormal: {mean: 1h, sigma: 1.3}}, high: {lognormal: {mean: 12h, sigma: 1.3}}, grade: assumed, source: "as storage.san.head; sigma of 13 status pages"}
  certificate:
    every: {value: 5y, low: 20y, high: 1y, grade: assumed, source: "one of those that are renewed by hand is forgotten"}
    found: {value: {lognormal: {mean: 15min, sigma: 0.8}}, low: {lognormal: {mean: 5min, sigma: 0.8}}, high: {lognormal: {mean: 1h, sigma: 0.8}}, grade: assumed, source: "clients refuse, somebody is called"}
    mended: {value: {lognormal: {mean: 1h, sigma: 0.6}}, low: {lognormal: {mean: 20min, sigma: 0.6}}, high: {lognormal: {mean: 6h, sigma: 0.6}}, grade: assumed, source: "issued anew and brought to every node"}
  dns:
    every: {value: 15d, low: 30d, high: 10d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: dozens of blips of the name service; 24 a year here"}
    found: {value: 0s, grade: measured, source: "Jeff Dean, the same list: they pass by themselves"}
    mended: {value: 30s, grade: measured, source: "Jeff Dean, the same list: 30 s each"}
  # From here on what happens to a cluster of about 2000 machines at Google in its first year (Jeff Dean, "Designs, Lessons and Advice from
  # Building Large Distributed Systems", LADIS 2009): with dns above, all of {kind: first-year}. perNode: it takes each node with this probability.
  overheating:
    every: {value: 2y, low: 4y, high: 1y, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 0.5 a year"}
    perNode: {value: 80%, low: 60%, high: 100%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: most machines go down in less than 5 min"}
    mended: {value: {lognormal: {mean: 36h, sigma: 0.3}}, low: {lognormal: {mean: 24h, sigma: 0.3}}, high: {lognormal: {mean: 48h, sigma: 0.3}}, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 1 to 2 days to recover"}
  power:
    every: {value: 1y, low: 3y, high: 183d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: one power distribution unit fails"}
    perNode: {value: 37.5%, low: 25%, high: 50%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 500 to 1000 of the machines"}
    mended: {value: {lognormal: {mean: 6h, sigma: 0.5}}, low: {lognormal: {mean: 2h, sigma: 0.5}}, high: {lognormal: {mean: 12h, sigma: 0.5}}, grade: measured, source: "Jeff Dean, first year of a cluster at Google: about 6 h to come back"}
  rack-move:
    every: {value: 1y, low: 3y, high: 183d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: one move of racks"}
    perNode: {value: 37.5%, low: 25%, high: 50%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 500 to 1000 machines are switched off"}
    mended: {value: {lognormal: {mean: 6h, sigma: 0.5}}, low: {lognormal: {mean: 2h, sigma: 0.5}}, high: {lognormal: {mean: 12h, sigma: 0.5}}, grade: measured, source: "Jeff Dean, first year of a cluster at Google: about 6 h"}
  rewiring:
    every: {value: 18.2625d, low: 36.525d, high: 9.13125d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: once a year, 5 % of the machines at a time; as 20 groups of 5 %, which are spread over the year here"}
    perNode: {value: 5%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 5 % at any given moment"}
    mended: {value: 144min, low: 72min, high: 288min, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 2 days for all, so 2.4 h for each group of 5 %"}
  rack:
    every: {value: 18.2625d, low: 36.525d, high: 9.13125d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 20 racks fail"}
    perNode: {value: 3%, low: 2%, high: 4%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 40 to 80 machines vanish; for nodes that stand anywhere (sites: for those that share a rack)"}
    mended: {value: {uniform: [1h, 6h]}, low: {uniform: [30min, 2h]}, high: {uniform: [3h, 12h]}, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 1 to 6 h to get back"}
  wonky-rack:
    every: {value: 73d, low: 146d, high: 36d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 5 racks go wonky"}
    perNode: {value: 3%, low: 2%, high: 4%, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 40 to 80 machines see half of their packets lost"}
    found: {value: {lognormal: {mean: 30min, sigma: 1}}, low: {lognormal: {mean: 5min, sigma: 1}}, high: {lognormal: {mean: 4h, sigma: 1}}, grade: assumed, source: "enough heartbeats arrive; users complain and somebody looks"}
    mended: {value: {uniform: [1h, 6h]}, low: {uniform: [30min, 2h]}, high: {uniform: [3h, 12h]}, grade: assumed, source: "as for a rack that fails"}
  network-maintenance:
    every: {value: 91d, low: 183d, high: 46d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 8 a year, of which 4 cost connections"}
    found: {value: 0s, grade: measured, source: "Jeff Dean, first year of a cluster at Google: planned work, which somebody watches"}
    mended: {value: 30min, low: 10min, high: 60min, grade: measured, source: "Jeff Dean, first year of a cluster at Google: random losses of connectivity for about 30 min; counted as down"}
  router-reload:
    every: {value: 30d, low: 61d, high: 15d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 12 a year"}
    found: {value: 0s, grade: measured, source: "Jeff Dean, first year of a cluster at Google: they pass by themselves"}
    mended: {value: 2min, low: 1min, high: 5min, grade: measured, source: "Jeff Dean, first year of a cluster at Google: names and external addresses are gone for a couple of minutes"}
  router-failure:
    every: {value: 122d, low: 244d, high: 61d, grade: measured, source: "Jeff Dean, first year of a cluster at Google: 3 a year"}
    found: {value: 0s, grade: measured, source: "Jeff Dean, first year of a cluster at Google: traffic is pulled at once"}
    mended: {value: 1h, low: 30min, high: 2h, grade: measured, source: "Jeff Dean, first year of a cluster at Google: for an hour"}
# What takes several nodes at the same moment, as a share of their failures.
commonCause:
  beta: {value: 5%, low: 1%, high: 10%, grade: measured, source: "Los Alamos, LA-UR-05-7318: 5.4% of failures came within 2 min of one on another node; 21% among GPU servers (InfiniteHBD trace)"}
# How a change is brought to the nodes, where not to all of them at once; stops is the share of the bad ones that then reach few.
rollout:
  canary:
    stops: {value: 80%, low: 50%, high: 95%, grade: assumed, source: "what shows only under full load, or after days, passes"}
  blueGreen:
    stops: {value: 50%, low: 0%, high: 80%, grade: assumed, source: "tested beside the old version, before anybody uses it"}
    mended: {value: 1min, low: 5s, high: 10min, grade: assumed, source: "traffic is switched back to the old version, which still runs"}
