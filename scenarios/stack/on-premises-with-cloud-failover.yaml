# A shop in an on-premises server room, and a second one in the cloud that takes over when the room is down.
#
# The room determines the downtime, not the pairs in it: shop and database fail with it for a day and a half every two years, and
# a third server there would not help. With the cloud as a fallback, the shop is down about a minute a year.
# Try: remove the sites, and each pair looks hundreds of times better than it is.
#
# Sources: room failures are the preset (Dean). The cloud's availability is the provider's figure; the length of its outages is
# assumed, as is the immediate redirection of users to the other shop.
title: What is a cloud worth beside a room of one's own?
stack:
  sites: [{name: our room, kind: room}]
  services:
    shop: {dependsOn: [{anyOf: [shop here, shop in the cloud]}]}
    shop here: {architecture: active-passive, nodes: 2, in: [our room], dependsOn: [database here]}
    database here: {architecture: active-passive, nodes: 2, in: [our room]}
    shop in the cloud: {availability: 99.95%, dependsOn: [database in the cloud]}
    database in the cloud: {availability: 99.95%}
repairContract: next-business-day
expect:
  - {figure: services.database in the cloud.availability, value: 99.95%, within: 1e-12, source: given}
  - {figure: services.shop here.ceiling, between: [0.99, 0.9985], source: "36 h of 2 years are 0.2 %"}
