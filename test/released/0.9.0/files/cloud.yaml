title: What does the shop owe to its providers?
stack:
  services:
    front:
      managed: aws-alb
      dependsOn: [{name: database, recoveryTime: 1min}, {anyOf: [cards, wallet], failover: 5min, failoverSuccess: 90%}]
      recoveryTime: 2min
    database: {managed: aws-rds-multi-az, size: db.m5.xlarge}
    cards: {availability: 99.9%, outage: 1h, price: $2400/y}
    wallet: {availability: 99.5%, outage: 1h}
  unmodeled: [sign-in]
