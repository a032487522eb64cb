# The cost of a minute of downtime for a shop, calculated from its orders, staff and peak season instead of taken from a survey.
#
# Every input is a figure that the shop knows. Six in ten blocked orders are placed later, and the support desk handles complaints
# instead of selling. From October to December each minute costs more; this is weighted by its share of the year, because outages
# happen at any time. Staff cost $45/h during their 40 working hours a week. The total is $44 a minute, far below the thousands
# that surveys of large firms report.
# Run: hasim run scenarios/what-a-minute-costs-a-shop.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --downtime-cost '$5600/min' to see what such a survey would justify buying, or use the same `downtimeCost` section with
# `hasim plan`.
title: What does a minute of downtime cost a web shop?
architecture: active-passive
repairContract: four-hour
scope: cluster # leave out the outages of the network, the racks and the site
downtimeCost:
  orders: {rate: 120/h, value: $35, lost: 40%}
  staff: {people: 12, each: $45/h, idle: 50%}
  busy: {costs: $58/min, hours: 24, days: 7, months: 3}
expect:
  - figure: cost.perMinuteDown
    value: 43.56776
    within: 1e-6
    source: "120 · 35 · 0.4/60 + 12 · 45 · 0.5/60 · 2080/8766 + 58 · 3/12 = 28 + 1.0678 + 14.5"
