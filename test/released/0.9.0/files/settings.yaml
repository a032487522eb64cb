title: The platforms' settings for copies and their places, repeated failures and the start of pods
stack:
  sites: [{name: a, kind: zone}, {name: b, kind: zone}, {name: c, kind: zone}]
  services:
    patroni:
      architecture: active-passive
      nodes: 3
      platform: {name: patroni, settings: {synchronousMode: true, synchronousModeStrict: true, syncStandbys: 1, failsafeMode: true}}
    cloudnativepg: {architecture: active-passive, platform: {name: cloudnativepg, settings: {syncStandbys: 1, dataDurability: preferred}}}
    sql-server: {architecture: active-passive, nodes: 3, platform: {name: sql-server, settings: {requiredSecondaries: 1}}}
    orchestrator: {architecture: active-passive, nodes: 3, platform: {name: orchestrator, settings: {syncReplicas: 1, recoveryBlock: 30min}}}
    sentinel: {architecture: active-passive, nodes: 3, platform: {name: sentinel, settings: {minReplicas: 1}}}
    mongodb: {architecture: quorum, platform: {name: mongodb, settings: {arbiters: 1, writeConcern: 1}}}
    kafka: {architecture: quorum, platform: {name: kafka, settings: {minInSyncReplicas: 2, offsetsReplicationFactor: 3}}}
    ceph: {architecture: active-active, nodes: 3, platform: {name: ceph, settings: {size: 3, minSize: 2}}}
    cassandra: {architecture: active-active, nodes: 3, platform: {name: cassandra, settings: {consistency: quorum}}}
    windows:
      architecture: active-passive
      platform: {name: windows, settings: {restartThreshold: 2, restartPeriod: 10min, failoverThreshold: 3, failoverPeriod: 4h}}
    pacemaker: {architecture: active-passive, platform: {name: pacemaker, settings: {migrationThreshold: 3, failureTimeout: 10min}}}
    vsphere: {architecture: n+1, platform: {name: vsphere, settings: {maxResets: 2, resetWindow: 2h}}}
    nomad:
      architecture: orchestrated
      platform: {name: nomad, settings: {restartAttempts: 3, restartInterval: 10min, rescheduleDelay: 1min}}
    kubernetes:
      architecture: orchestrated
      platform: {name: kubernetes, settings: {readinessDelay: 10s, startupBudget: 5min, blockedByWebhook: false}}
    kafka-in-zones:
      architecture: quorum
      in: [a, b, c]
      license: $100/core/y,cores=8
      platform: {name: kafka, coordinatorsIn: [a, b, c], settings: {zoneAware: true}}
