title: What does the shop owe to its database?
stack:
  sites: [{name: room a, kind: zone}, {name: room b, kind: zone}]
  services:
    shop: {architecture: active-active, nodes: 2, in: [room a, room b], dependsOn: [database, sign-in]}
    database: {architecture: active-passive, in: {room a: 1, room b: 1}}
    sign-in: {availability: 99.9%, outage: 45min}
