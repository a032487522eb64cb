# RabbitMQ: how quickly a quorum queue gets a new leader.
platforms:
  rabbitmq:
    release:
      value: RabbitMQ 4.2 and later
      grade: vendor
      source: rabbitmq/ra ra_server_proc.erl, rabbitmq/aten, and kills, freezes and graceful shutdowns measured on RabbitMQ 4.2.5
    members:
      value: 3
      grade: assumed
      source: the smallest cluster that survives the loss of one server
    pollInterval:
      value: 5s
      grade: vendor
      source: "RabbitMQ 3.8.9 and later, rabbit_prelaunch_conf.erl: poll_interval 5000"
      note: Replacing an unresponsive leader takes one to two poll intervals.
    roundTrip:
      value: 1ms
      grade: assumed
      source: servers in one rack, including the disk writes on both sides
    clients:
      silenceTo:
        value: 60s
        grade: vendor
        source: "RabbitMQ 4.3, deps/rabbit/Makefile: heartbeat 60"
        note: A client library's reconnect delay is not included. Set clients.retry to add one for all clients.
