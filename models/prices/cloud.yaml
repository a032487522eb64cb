# The same for a cluster of rented machines: instance is what one of them costs.
prices:
  cloud:
    instance: {value: $1683/y, low: $1000/y, high: $2400/y, per: node, grade: vendor, source: "m5.xlarge on demand, $0.192 an hour (AWS price list for us-east-1, July 2026)", note: "A server with eight GPUs costs far more: p4d.24xlarge $21.96 an hour, p5.48xlarge $55.04. Write prices: {like: cloud, instance: $55/h}."}
    volume: {value: $96/y, low: $50/y, high: $300/y, per: node, grade: assumed, source: "100 GB at $0.08 per GB and month"}
    loadBalancer: {value: $300/y, low: $200/y, high: $1000/y, per: cluster, grade: assumed, source: a managed load balancer with little traffic}
    dataStorage: {value: $960/y, low: $240/y, high: $1500/y, per: terabyte, grade: assumed, source: "block storage at $0.08 per GB and month; each running copy of the data takes its own"}
    backupStorage: {value: $280/y, low: $150/y, high: $600/y, per: terabyte, grade: assumed, source: object storage at $0.023 per GB and month}
    crossZoneTraffic: {value: $20, low: $10, high: $20, per: terabyte, grade: vendor, source: "$0.01 per GB in each direction between zones of a region (AWS, as price overviews list it: usage.ai, finopsforge, 2026)"}
    crossRegionTraffic: {value: $20, low: $10, high: $80, per: terabyte, grade: vendor, source: "$0.02 per GB between most regions, to $0.08 from distant ones (AWS, as price overviews list it: usage.ai, finopsforge, 2026)"}
    logArchive: {value: $140/y, low: $30/y, high: $1200/y, per: cluster, grade: assumed, source: "500 GB of shipped logs, those of two weeks, in object storage at $0.023 per GB and month"}
    snapshots: {value: $60/y, low: $20/y, high: $300/y, per: terabyte, grade: assumed, source: "a tenth of the data is changed and held beside it, at $0.05 per GB and month"}
    witness: {value: $180/y, low: $60/y, high: $600/y, per: cluster, grade: assumed, source: a small instance at $0.02 an hour}
    clusterLicence: {value: $0/y, low: $0/y, high: $3000/y, per: node, grade: assumed, source: the platform brings it}
    softwareLicence: {value: $0/y, low: $0/y, high: $50000/y, per: node, grade: assumed, source: "what runs on a node, such as a database; free software costs nothing, and what is sold by the core costs its price times the cores of a node"}
    servingLicence: {value: $0/y, low: $0/y, high: $50000/y, per: node, grade: assumed, source: "the same of software that is paid for only where it serves, and free on a standby"}
    support: {value: $0/y, low: $0/y, high: $15000/y, per: cluster, grade: assumed, source: nobody is paid to answer unless you say so}
    staffHour: {value: $100, low: $60, high: $200, per: hour, grade: assumed, source: an hour of an administrator with overheads}
