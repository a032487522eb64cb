# keepalived: how many VRRP advertisements a backup misses before it takes over the virtual IP.
platforms:
  keepalived:
    release:
      value: keepalived 2.0 and later
      grade: vendor
      source: vrrp.c, vrrp_parser.c, RFC 5798, and 130 failovers measured on keepalived 2.2.7
    version:
      value: 2
      grade: vendor
      source: "keepalived.conf(5): vrrp_version 2"
    advert:
      value: 1s
      grade: vendor
      source: "keepalived.conf(5): advert_int 1"
    backupPriority:
      value: 100
      grade: vendor
      source: "keepalived.conf(5): priority 100"
      note: A backup with a lower priority waits longer. The extra wait is (256 - priority)/256 seconds.
    missed:
      value: 3
      grade: vendor
      source: "keepalived.conf(5): vrrp_down_timer_adverts 3, as in RFC 3768 and RFC 5798"
    scriptInterval:
      value: 1s
      grade: vendor
      source: "keepalived.conf(5): vrrp_script, interval 1"
    scriptFall:
      value: 1
      grade: assumed
      source: the first script failure triggers a failover
    trackScript:
      value: true
      grade: assumed
      source: usual in front of a service. By default, keepalived tracks no script
    clients:
      resend:
        value: 200ms
        grade: vendor
        source: "Linux net/ipv4/tcp.h: TCP_RTO_MIN 200ms, doubled on each attempt up to TCP_RTO_MAX 120s"
        note: keepalived sends five gratuitous ARPs at once (garp_master_repeat), and more after 5s. The new master then rejects retransmitted TCP packets.
      silenceTo:
        value: 30s
        grade: assumed
        source: the longest wait that most connection pools and proxies allow
        note: Without its own timeout, a client waits until TCP times out, about 15 minutes (tcp_retries2 15).
      retry:
        value: 1s
        grade: assumed
        source: the application retries once a second
