# Pacemaker on a Corosync ring.
platforms:
  pacemaker:
    release:
      value: Pacemaker 2.1 and later
      grade: vendor
      source: daemons/controld, lib/common/options.c, and 40 failovers measured on Pacemaker 2.1.5
    ring:
      nodes:
        value: 3
        grade: assumed
        source: the smallest cluster that keeps a majority without a quorum device
      token:
        value: 3s
        grade: vendor
        source: "corosync.conf(5) of 3.1: token 3000"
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
    quorum:
      value: majority
      grade: vendor
      source: "votequorum(5): quorum is a majority of the votes, unless two_node or a quorum device is configured"
      note: A two-node cluster loses quorum when one node fails, unless it uses two_node (with fencing) or a quorum device.
    monitor:
      value: 10s
      grade: assumed
      source: the interval that most resource agents recommend. Without an interval, there is no recurring monitor
    fencing:
      value: 10s
      grade: assumed
      source: an IPMI fence action takes 5 to 30s. In Pacemaker 3 (lib/common/options.c), stonith-enabled defaults to true and a fence device times out after 60s
      note: 0s means stonith-enabled=false, which no production cluster should use.
    timeout:
      value: 20s
      grade: vendor
      source: Pacemaker, PCMK_DEFAULT_ACTION_TIMEOUT_MS 20000
    clients:
      resend:
        value: 200ms
        grade: vendor
        source: "Linux net/ipv4/tcp.h: TCP_RTO_MIN 200ms, doubled on each attempt up to TCP_RTO_MAX 120s"
        note: The new node announces the virtual IP at once (gratuitous ARP) and rejects retransmitted TCP packets, so the client reconnects.
      silenceTo:
        value: 30s
        grade: assumed
        source: the longest wait that most connection pools and proxies allow
        note: Without its own timeout, a client waits until TCP times out, about 15 minutes (tcp_retries2 15).
      retry:
        value: 1s
        grade: assumed
        source: the application retries once a second
