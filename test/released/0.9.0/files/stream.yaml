title: How long after an outage is fraud detection up to date?
architecture: active-passive
service: {demand: 800/s, capacityPerNode: 1000/s}
stream: {caughtUp: 5min}
