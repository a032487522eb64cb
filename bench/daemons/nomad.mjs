// Nomad: the leader of three servers fails, or a client agent without jobs.
import { HOST, range, request, sleep } from "./lab.mjs";

/** Starts an agent that looks for no Consul, no cloud metadata and no updates. */
function startAgent(lab, name, [http, rpc, serf], role) {
  const config = {
    name,
    data_dir: lab.makeFolder(name),
    bind_addr: HOST,
    advertise: { http: HOST, rpc: HOST, serf: HOST },
    ports: { http, rpc, serf },
    disable_update_check: true,
    consul: {
      address: `unix://${lab.folder}/no-consul`,
      auto_advertise: false,
      server_auto_join: false,
      client_auto_join: false,
    },
    ...role,
  };
  return lab.start("nomad", ["agent", "-config", lab.writeFile(`${name}.json`, JSON.stringify(config))]);
}

export async function startNomadServers(lab, { raftMultiplier = 1 }) {
  const ports = await Promise.all(range(3).map(() => lab.findPorts(3)));
  const server = {
    enabled: true,
    bootstrap_expect: 3,
    raft_multiplier: raftMultiplier,
    server_join: { retry_join: ports.map(([, , serf]) => `${HOST}:${serf}`), retry_interval: "1s" },
  };
  const servers = ports.map((own, i) => startAgent(lab, `n${i}`, own, { server }));
  const writeTo = (i) => request(ports[i][0], "PUT", "/v1/var/x", { Items: { at: String(Date.now()) } });
  await lab.waitFor("a write", () => Promise.all(range(3).map(writeTo)));
  await sleep(6 * raftMultiplier);
  const address = await request(ports[0][0], "GET", "/v1/status/leader");
  const leader = ports.findIndex(([, rpc]) => address === `${HOST}:${rpc}`);
  const write = () => writeTo((leader + 1) % 3);
  return { victims: [servers[leader]], phase: 2 * raftMultiplier, prime: write, write };
}

export async function startNomadClient(lab, { minHeartbeatTtl = 10, heartbeatGrace = 10 }) {
  const serverPorts = await lab.findPorts(3);
  const clientPorts = await lab.findPorts(3);
  const heartbeats = { min_heartbeat_ttl: `${minHeartbeatTtl}s`, heartbeat_grace: `${heartbeatGrace}s` };
  startAgent(lab, "server", serverPorts, { server: { enabled: true, bootstrap_expect: 1, ...heartbeats } });
  await lab.waitFor("a leader", () => request(serverPorts[0], "GET", "/v1/status/leader"));
  const client = startAgent(lab, "client", clientPorts, {
    client: {
      enabled: true,
      servers: [`${HOST}:${serverPorts[1]}`],
      network_interface: "lo",
      cpu_total_compute: 1000,
      alloc_mounts_dir: lab.makeFolder("mounts"),
      options: {
        "fingerprint.allowlist": "arch,cpu,host,memory,network,nomad,signal,storage",
        "driver.allowlist": "raw_exec",
      },
    },
  });
  let status;
  const readStatus = async () => {
    status = (await request(serverPorts[0], "GET", "/v1/nodes"))[0]?.Status;
    return status;
  };
  await lab.waitFor("the client", async () => (await readStatus()) === "ready");
  const poll = setInterval(() => readStatus().catch(() => {}), 100);
  lab.onClose(() => clearInterval(poll));
  return { victims: [client], phase: 4 * minHeartbeatTtl, isDetected: () => status === "down" };
}
