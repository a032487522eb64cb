# Consul servers: how quickly they elect a new leader.
platforms:
  consul:
    release:
      value: Consul 1.20 and later
      grade: vendor
      source: hashicorp/raft 1.7 raft.go and config.go, Consul's agent configuration, and 3 graceful shutdowns measured on Consul 1.7.3
    servers:
      value: 3
      grade: assumed
      source: the smallest cluster that survives the loss of one server
    raftMultiplier:
      value: 5
      grade: vendor
      source: Consul's default raft_multiplier is 5 (range 1 to 10), and 1 is recommended for production
      note: It scales HeartbeatTimeout (1s), ElectionTimeout (1s) and LeaderLeaseTimeout (0.5s) in hashicorp/raft.
    preVote:
      value: true
      grade: vendor
      source: "Consul 1.20 and later, with hashicorp/raft 1.7: pre-vote is enabled by default (raft_prevote_disabled false)"
      note: In earlier versions, a rejected candidate delayed the election by another timeout.
    leaves:
      value: false
      grade: vendor
      source: "Consul agent configuration: leave_on_terminate is false for servers"
      note: SIGTERM therefore acts like a crash. Only `consul leave` transfers leadership.
    roundTrip:
      value: 1ms
      grade: assumed
      source: servers in one rack, including the disk writes on both sides
    clients:
      silenceTo:
        value: 10s
        grade: assumed
        source: an agent's connection to a failed server ends after ConnectionWriteTimeout, which is 10s in hashicorp/yamux
      retry:
        value: 218.75ms
        grade: vendor
        source: "hashicorp/consul agent/consul/client.go: a failed request waits up to a sixteenth of rpc_hold_timeout (7s) before it is retried"
      jitter:
        value: 100%
        grade: vendor
        source: "hashicorp/consul lib.RandomStagger: the wait is random, up to twice the mean retry delay"
