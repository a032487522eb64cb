title: How long is etcd without a leader?
drill: {platform: etcd, fault: kill, settings: {election: 2s}, trials: 100, thresholds: [ttr < 10s]}
