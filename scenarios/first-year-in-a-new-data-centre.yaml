# Three web servers placed at random in a new cluster of 2000 machines, during its first year.
#
# One line enables Jeff Dean's list of first-year failures: 0.5 overheating events, a failed power distribution unit, racks that
# fail, are moved, are rewired or drop packets, and network maintenance, reloads and failures. One of the three servers is enough,
# and they almost never fail together independently. Nearly all downtime comes from the list, mostly from overheating and the
# upstream network.
# Try: nodes: 6 (overheating and the network remain), or add single kinds next to first-year: {kind: router-failure, every: 1y}.
title: What does the first year of a data centre do to three servers?
architecture: active-active
nodes: 3
service: {need: 1}
node: {failures: {hardware: {}}}
disruptions: [{kind: first-year}]
expect:
  - {figure: downtimeByOrigin.router-failure, value: 2.994h, within: {relative: 0.01}, source: "one in 122 d, an hour each"}
  - {figure: downtimeByOrigin.dns, value: 12.175min, within: {relative: 0.01}, source: "one in 15 d, 30 s each"}
