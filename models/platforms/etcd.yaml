# etcd: how quickly a new leader is elected.
platforms:
  etcd:
    release:
      value: etcd 3.5 and later
      grade: vendor
      source: raft/raft.go and server/embed/config.go, and 160 failovers measured on etcd 3.4.23
    members:
      value: 3
      grade: assumed
      source: the smallest cluster that survives the loss of a member
    heartbeat:
      value: 100ms
      grade: vendor
      source: "etcd tuning guide (v3.5): heartbeat-interval 100ms"
    election:
      value: 1s
      grade: vendor
      source: "etcd tuning guide (v3.5): election-timeout 1000ms. It should be at least ten round trips and at most 50s"
    preVote:
      value: true
      grade: vendor
      source: "etcd 3.5 and later, server/embed/config.go and CHANGELOG-3.5: pre-vote is on by default"
      note: In 3.4, pre-vote is off, and a failed candidate causes a second election round.
    roundTrip:
      value: 1ms
      grade: assumed
      source: members in one rack, including the disk writes on both sides
    clients:
      silenceTo:
        value: 5s
        grade: vendor
        source: "etcdctl/ctlv3/ctl.go: command-timeout 5s, after which the next request goes to the next endpoint"
        note: Clients are spread evenly over the members, so only a share of them is connected to the failed one (attached).
      retry:
        value: 25ms
        grade: vendor
        source: "etcd client/v3/options.go: defaultBackoffWaitBetween 25ms"
