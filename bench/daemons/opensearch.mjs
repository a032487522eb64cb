// Three OpenSearch nodes with all roles; the one with the primary shard fails, and it is or is not the elected master.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { HOST, range, request } from "./lab.mjs";

export async function startOpenSearch(lab, { struck = "master", checkTimeout = 10, checkRetries = 3 }) {
  const home = process.env.OPENSEARCH_HOME;
  if (!home) throw new Error("set OPENSEARCH_HOME to the folder that holds bin/opensearch and config");
  const ports = await lab.findPorts(3);
  const transports = await lab.findPorts(3);
  const names = range(3).map((i) => `n${i}`);
  const nodes = names.map((name, i) => {
    const config = lab.makeFolder(`${name}/config`);
    cpSync(join(home, "config/log4j2.properties"), join(config, "log4j2.properties"));
    const jvm = [
      "-Xms400m",
      "-Xmx400m",
      "-XX:TieredStopAtLevel=1",
      "-XX:+UseSerialGC",
      `-Djava.io.tmpdir=${lab.folder}`,
    ];
    lab.writeFile(`${name}/config/jvm.options`, [...jvm, "-javaagent:agent/opensearch-agent.jar"].join("\n"));
    const checks = ["leader_check", "follower_check"].flatMap((check) => [
      [`cluster.fault_detection.${check}.timeout`, `${checkTimeout}s`],
      [`cluster.fault_detection.${check}.retry_count`, checkRetries],
    ]);
    const settings = {
      "node.name": name,
      "path.data": lab.makeFolder(`${name}/data`),
      "path.logs": lab.makeFolder(`${name}/logs`),
      "network.host": HOST,
      "http.port": ports[i],
      "transport.port": transports[i],
      "discovery.seed_hosts": transports.map((port) => `${HOST}:${port}`),
      "cluster.initial_cluster_manager_nodes": names,
      "cluster.routing.allocation.disk.threshold_enabled": false,
      ...Object.fromEntries(checks),
    };
    lab.writeFile(`${name}/config/opensearch.yml`, JSON.stringify(settings));
    const java = process.env.JAVA_HOME && { OPENSEARCH_JAVA_HOME: process.env.JAVA_HOME };
    return lab.start(join(home, "bin/opensearch"), [], { OPENSEARCH_PATH_CONF: config, ...java });
  });
  const call = (method, path, body) => request(ports[0], method, path, body);
  await lab.waitFor("three nodes", () => call("GET", "/_cluster/health?wait_for_nodes=3"));
  const [{ node: master }] = await call("GET", "/_cat/cluster_manager?format=json");
  const victim = (names.indexOf(master) + (struck === "master" ? 0 : 1)) % 3;

  const pinned = "index.routing.allocation.require._name";
  await call("PUT", "/x", { settings: { number_of_shards: 1, number_of_replicas: 0, [pinned]: names[victim] } });
  await call("PUT", "/x/_settings", { number_of_replicas: 1, [pinned]: null });
  await lab.waitFor("the replica", () => call("GET", "/_cluster/health?wait_for_status=green"));
  const write = () => request(ports[(victim + 1) % 3], "POST", "/x/_doc?timeout=3m", { value: 1 }, { timeout: 180 });
  await write();
  return { victims: [nodes[victim]], phase: 3, prime: write, write, writeInterval: 5 };
}
