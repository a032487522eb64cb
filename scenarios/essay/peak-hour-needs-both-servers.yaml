# A ticket shop with two servers needs both of them for one hour a day.
#
# Tickets are sold from 23:00 to 24:00 at 160 orders a second, and one server handles 100. At all other times there are 16. A
# server that fails at noon causes no outage until the sale begins. Assuming peak load all day gives 4.8 days of downtime a year;
# the real figure is 5.2 hours, nearly all of it during the sale.
# Try: --nodes 3, which leaves 3 minutes; or a repair within 4 h, which halves the downtime.
title: How often is a shop down that needs both servers for an hour a day?
architecture: active-active
nodes: 2
service: {demand: 160/s, capacityPerNode: 100/s, minimum: 90%}
pattern:
  hours: [10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 10%, 100%]
node: {failures: {hardware: {life: {exponential: 50d}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
crews: unlimited
expect:
  - {figure: unavailability, value: 0.0005920792947677734, within: 1e-9, source: "q = 8/1208: 2q(1 − q)/24 + q², one lost in the busy hour, or both"}
  - {figure: served, value: 0.9959690763164295, within: 1e-9, source: "an hour of 160/s is not served while one is lost, nothing while both are; beside a mean of 22/s"}
