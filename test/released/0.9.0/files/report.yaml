title: How often is the nightly report late?
architecture: single
batch: {every: 1d, takes: 5h, deadline: 8h}
storage: {kind: ceph, units: 3, survives: 2, minimum: 2}
