// A quorum queue on three RabbitMQ nodes; the node of its leader fails. The publisher speaks STOMP, whose receipts are publisher confirms.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:net";
import { HOST, range } from "./lab.mjs";
import { openSocket } from "./socket.mjs";

const EPMD = { REGISTER: 120, LOOK_UP: 122 };

/** Stands in for Erlang's port mapper, which would listen on more than 127.0.0.1 and outlive the trial. Returns its port. */
async function startPortMapper(lab) {
  const [port] = await lab.findPorts(1);
  const nodes = new Map();
  const server = createServer((socket) => {
    socket.on("error", () => {}); // A node that is killed resets its connection.
    socket.once("data", (packet) => {
      const type = packet[2];
      const body = packet.subarray(3);
      if (type === EPMD.REGISTER) {
        const name = body.toString("utf8", 10, 10 + body.readUInt16BE(8));
        nodes.set(name, body);
        socket.on("close", () => nodes.delete(name)).write(Buffer.from([118, 0, 0, 0, 0, 4]));
      } else if (type === EPMD.LOOK_UP) {
        const node = nodes.get(body.toString());
        socket.end(node ? Buffer.concat([Buffer.from([119, 0]), node]) : Buffer.from([119, 1]));
      } else {
        const lines = [...nodes].map(([name, node]) => `name ${name} at port ${node.readUInt16BE(0)}\n`);
        socket.end(Buffer.concat([Buffer.from([0, 0, port >> 8, port & 255]), Buffer.from(lines.join(""))]));
      }
    });
  });
  await once(server.listen(port, HOST), "listening");
  lab.onClose(() => server.close());
  return port;
}

/** Connects to a node and returns a function that sends a frame and resolves on its receipt. */
async function connectClient(lab, port) {
  const { ask } = await openSocket(lab, port);
  await ask("CONNECT\naccept-version:1.2\nhost:/\nlogin:guest\npasscode:guest\n\n\0", /CONNECTED/, 5);
  let frames = 0;
  return (command, ...headers) => {
    const receipt = frames++;
    return ask(`${command}\n${headers.join("\n")}\nreceipt:${receipt}\n\n\0`, new RegExp(`receipt-id:${receipt}\\n`));
  };
}

export async function startRabbitMq(lab, { pollInterval = 5 }) {
  const ports = await lab.findPorts(3);
  const distribution = await lab.findPorts(3);
  const names = range(3).map((i) => `n${i}@localhost`);
  const shared = {
    ERL_EPMD_PORT: await startPortMapper(lab),
    ERL_EPMD_ADDRESS: HOST,
    // Names are resolved from the hosts file alone, so that no node asks a DNS server.
    ERL_INETRC: lab.writeFile("inetrc", '{resolv_conf, ""}.\n{lookup, [file]}.\n'),
    ERL_FLAGS: [
      "-start_epmd false +S 2 +sbwt none",
      "-kernel inet_dist_use_interface {127,0,0,1}",
      // The syslog library opens a socket during the start even if it is not used.
      "-syslog protocol {rfc3164,udp,[{ip,{127,0,0,1}}]}",
    ].join(" "),
    RABBITMQ_ERLANG_COOKIE: randomUUID(),
    RABBITMQ_CONF_ENV_FILE: lab.writeFile("env.conf", ""),
    RABBITMQ_ENABLED_PLUGINS_FILE: lab.writeFile("plugins", "[rabbitmq_stomp]."),
    RABBITMQ_LOGS: "-",
    // Without this the start script stays between the signal and the Erlang VM.
    RUNNING_UNDER_SYSTEMD: "true",
  };
  const nodes = [];
  const clients = [];
  for (const [i, name] of names.entries()) {
    const config = [
      "listeners.tcp = none",
      `stomp.listeners.tcp.1 = ${HOST}:${ports[i]}`,
      `distribution.listener.interface = ${HOST}`,
      `raft.adaptive_failure_detector.poll_interval = ${pollInterval * 1000}`,
      "cluster_formation.peer_discovery_backend = classic_config",
      ...names.slice(0, i + 1).map((peer, k) => `cluster_formation.classic_config.nodes.${k + 1} = ${peer}`),
    ];
    const own = {
      RABBITMQ_NODENAME: name,
      RABBITMQ_DIST_PORT: distribution[i],
      RABBITMQ_CONFIG_FILE: lab.writeFile(`n${i}.conf`, `${config.join("\n")}\n`),
      RABBITMQ_MNESIA_BASE: lab.makeFolder(`n${i}`),
      RABBITMQ_LOG_BASE: lab.makeFolder(`n${i}`),
    };
    nodes.push(lab.start("rabbitmq-server", [], { ...shared, ...own }));
    clients.push(await lab.waitFor(name, () => connectClient(lab, ports[i])));
  }
  // The node on which a queue is declared leads it.
  await clients[0]("SEND", "destination:/queue/q", "x-queue-type:quorum", "persistent:true");
  const write = () => clients[1]("SEND", "destination:/amq/queue/q", "persistent:true");
  await write();
  return {
    victims: [nodes[0]],
    phase: 2 * pollInterval,
    prime: write,
    write,
    isStillLeader: async () =>
      !nodes.slice(1).some(({ log }) => /queue 'q'.*(-> leader|new leader \{.*n[12]@)/.test(log)),
  };
}
