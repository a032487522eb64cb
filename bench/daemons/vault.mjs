// Three Vault servers with integrated storage; the active one fails.
import { HOST, range, request, sleep } from "./lab.mjs";

export async function startVault(lab, { performanceMultiplier = 5, forwards = false }) {
  const ports = await lab.findPorts(3);
  const clusterPorts = await lab.findPorts(3);
  const servers = range(3).map((i) => {
    const config = `disable_mlock = true
      api_addr = "http://${HOST}:${ports[i]}"
      cluster_addr = "https://${HOST}:${clusterPorts[i]}"
      listener "tcp" {
        address = "${HOST}:${ports[i]}"
        cluster_address = "${HOST}:${clusterPorts[i]}"
        tls_disable = true
      }
      storage "raft" {
        path = "${lab.makeFolder(`n${i}`)}"
        node_id = "n${i}"
        performance_multiplier = "${performanceMultiplier}"
      }`;
    return lab.start("vault", ["server", "-config", lab.writeFile(`n${i}.hcl`, config)]);
  });
  await lab.waitFor("the servers", () => Promise.all(ports.map((port) => request(port, "GET", "/v1/sys/init"))));
  const shares = { secret_shares: 1, secret_threshold: 1 };
  const { keys, root_token: token } = await request(ports[0], "PUT", "/v1/sys/init", shares);
  const call = (i, method, path, body, headers) =>
    request(ports[i], method, `/v1/${path}`, body, { headers: { "x-vault-token": token, ...headers } });

  await call(0, "PUT", "sys/unseal", { key: keys[0] });
  await lab.waitFor("an active server", () => call(0, "POST", "sys/mounts/kv", { type: "kv" }));
  for (const i of [1, 2]) {
    await call(i, "POST", "sys/storage/raft/join", { leader_api_addr: `http://${HOST}:${ports[0]}` });
    await call(i, "PUT", "sys/unseal", { key: keys[0] });
  }
  await lab.waitFor("three voters", async () => {
    const { data } = await call(0, "GET", "sys/storage/raft/configuration");
    return data.config.servers.filter(({ voter }) => voter).length === 3;
  });
  // A standby that has just started waits longer for a leader.
  await sleep(6 * performanceMultiplier);

  const headers = forwards ? {} : { "x-vault-no-request-forwarding": "true" };
  return {
    victims: [servers[0]],
    phase: 2 * performanceMultiplier,
    prime: () => call(0, "PUT", "kv/x", { value: "x" }, { "x-vault-no-request-forwarding": "true" }),
    write: () => Promise.any([1, 2].map((i) => call(i, "PUT", "kv/x", { value: "x" }, headers))),
  };
}
