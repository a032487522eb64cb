// A replicated JetStream stream; the server of its leader fails.
import { HOST, range } from "./lab.mjs";
import { openSocket } from "./socket.mjs";

/** Connects to a server and returns a function that sends a request and resolves with its JSON response. */
async function connectClient(lab, port) {
  const { socket, ask } = await lab.waitFor("a NATS server", () => openSocket(lab, port));
  socket.on("data", (text) => text.includes("PING\r\n") && socket.write("PONG\r\n"));
  await ask(`CONNECT {"verbose":false}\r\nSUB inbox.${port}.* 1\r\nPING\r\n`, /PONG/);
  let requests = 0;
  return async (subject, body = "", timeout = 2) => {
    const inbox = `inbox.${port}.${requests++}`;
    const reply = new RegExp(`MSG ${inbox} .*\\r\\n(.*)\\r\\n`);
    const answer = JSON.parse((await ask(`PUB ${subject} ${inbox} ${body.length}\r\n${body}\r\n`, reply, timeout))[1]);
    if (answer.error) throw new Error(answer.error.description);
    return answer;
  };
}

export async function startNats(lab, { replicas = 3 }) {
  const ports = await lab.findPorts(replicas);
  const routes = await lab.findPorts(replicas);
  const servers = range(replicas).map((i) => {
    const config = `server_name: n${i}
      listen: "${HOST}:${ports[i]}"
      jetstream { store_dir: "${lab.makeFolder(`n${i}`)}" }
      cluster { name: lab, listen: "${HOST}:${routes[i]}", routes: [${routes.map((port) => `"nats://${HOST}:${port}"`)}] }`;
    return lab.start("nats-server", ["-c", lab.writeFile(`n${i}.conf`, config)]);
  });
  const clients = await Promise.all(ports.map((port) => connectClient(lab, port)));
  const stream = JSON.stringify({ name: "s", subjects: ["s"], num_replicas: replicas });
  await lab.waitFor("the stream", () => clients[0]("$JS.API.STREAM.CREATE.s", stream));
  const findLeader = (client) =>
    lab.waitFor("a leader", async () => (await client("$JS.API.STREAM.INFO.s")).cluster.findLeader);
  const leader = await findLeader(clients[0]);
  const index = Number(leader.slice(1));
  const survivor = clients[(index + 1) % replicas];
  const write = () => survivor("s", "x", 10);
  await lab.waitFor("a write", write);
  return {
    victims: [servers[index]],
    phase: 2,
    prime: write,
    write,
    isStillLeader: async () => (await findLeader(survivor)) === leader,
  };
}
