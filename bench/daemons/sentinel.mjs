// A Valkey master, a replica and three sentinels; the master fails.
import { HOST } from "./lab.mjs";
import { openSocket } from "./socket.mjs";

export async function startSentinel(lab, { downAfter = 30, switchover = false }) {
  const [masterPort, replicaPort, ...sentinelPorts] = await lab.findPorts(5);
  const start = (port, lines, ...flags) => {
    const config = [`bind ${HOST}`, `port ${port}`, `dir ${lab.makeFolder(String(port))}`, ...lines];
    return lab.start("valkey-server", [lab.writeFile(`${port}.conf`, config.join("\n")), ...flags]);
  };
  const master = start(masterPort, ['save ""', "repl-diskless-sync-delay 0"]);
  start(replicaPort, ['save ""', `replicaof ${HOST} ${masterPort}`]);
  const replica = await lab.waitFor("the replica", () => openSocket(lab, replicaPort));
  await lab.waitFor("replication", () => replica.ask("INFO replication\r\n", /master_link_status:up/, 1));

  const monitor = [
    `sentinel monitor m ${HOST} ${masterPort} 2`,
    `sentinel down-after-milliseconds m ${downAfter * 1000}`,
  ];
  const sentinels = sentinelPorts.map((port) => start(port, monitor, "--sentinel"));
  const knowsAll = ({ log }) => log.includes("+slave") && log.split("+sentinel ").length > 2;
  await lab.waitFor("the sentinels", () => sentinels.every(knowsAll));
  const common = { victims: [master], phase: 10 };
  if (switchover) {
    const { ask } = await openSocket(lab, sentinelPorts[0]);
    return {
      ...common,
      inject: () => ask("SENTINEL FAILOVER m\r\n", /\+OK/),
      write: () => ask("SENTINEL GET-MASTER-ADDR-BY-NAME m\r\n", new RegExp(`\\n${replicaPort}\\r`), 0.02),
      writeInterval: 0.02,
    };
  }
  return {
    ...common,
    // Reconnect to the replica each time, because its promotion closes client connections.
    async write() {
      const { socket, ask } = await openSocket(lab, replicaPort);
      const [answer] = await ask("SET x 1\r\n", /^.*\r\n/, 2).finally(() => socket.destroy());
      if (!answer.startsWith("+OK")) throw new Error(answer);
    },
    writeInterval: 0.02,
    isDetected: () => sentinels.some(({ log }) => log.includes("+sdown master")),
  };
}
