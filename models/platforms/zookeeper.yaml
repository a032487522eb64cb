# ZooKeeper: how quickly the followers give up on a leader. The election's own delays are fixed in ZooKeeper's code.
platforms:
  zookeeper:
    release:
      value: ZooKeeper 3.4 and later
      grade: vendor
      source: FastLeaderElection.java, Learner.java, and 55 failovers measured on ZooKeeper 3.8.0
    servers:
      value: 3
      grade: assumed
      source: the smallest ensemble that survives the loss of a server
    tickTime:
      value: 2s
      grade: vendor
      source: "apache/zookeeper conf/zoo_sample.cfg: tickTime 2000"
    syncLimit:
      value: 5
      grade: vendor
      source: "apache/zookeeper conf/zoo_sample.cfg: syncLimit 5"
      note: The examples in the documentation use 2.
    clients:
      silenceTo:
        value: 6667ms
        grade: vendor
        source: "apache/zookeeper ClientCnxn.java: two thirds of the session timeout, which is assumed to be 10s"
      retry:
        value: 500ms
        grade: vendor
        source: "apache/zookeeper ClientCnxn.java: the client waits up to 1s before it connects to the next server"
      jitter:
        value: 100%
        grade: vendor
        source: "apache/zookeeper ClientCnxn.java: the wait before reconnecting is random"
