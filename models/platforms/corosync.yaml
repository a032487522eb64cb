# Corosync: how quickly a failed node is detected, and how long the others wait for it to rejoin.
platforms:
  corosync:
    release:
      value: Corosync 3.1 and later
      grade: vendor
      source: exec/totemconfig.c, exec/totemsrp.c, and 95 failovers measured on Corosync 3.1.7
    nodes:
      value: 3
      grade: assumed
      source: the smallest cluster that keeps a majority without a quorum device
    token:
      value: 3s
      grade: vendor
      source: "corosync.conf(5) of 3.1: token 3000"
      note: The default was 1s in earlier versions, and older config files often still set that.
    tokenCoefficient:
      value: 650ms
      grade: vendor
      source: "corosync.conf(5) of 3.1: token_coefficient 650, for each node beyond the second"
    retransmits:
      value: 4
      grade: vendor
      source: "corosync.conf(5) of 3.1: token_retransmits_before_loss_const 4"
    join:
      value: 50ms
      grade: vendor
      source: "corosync.conf(5) of 3.1: join 50"
      note: consensus has no fixed default. It defaults to 1.2 times the effective token timeout.
    clients:
      retry:
        value: 0s
        grade: assumed
        source: the clients are resource managers on the nodes, which the Corosync library notifies directly
