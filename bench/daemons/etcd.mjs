// etcd members, one on each host. For the fault `mute`, each is behind a proxy that can drop Raft messages in one direction.
import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import { request } from "./lab.mjs";
import { CLIENT_ADDRESS } from "./network.mjs";

const CLIENT_PORT = 2379;
const PEER_PORT = 2380;

export async function startEtcd(lab, hosts, { election = 1, preVote = true }, fault) {
  const members = hosts.map((host) => ({ host }));
  const proxy = fault === "mute" ? await startProxy(members) : undefined;
  const peerUrls = proxy?.urls ?? hosts.map(({ address }) => `http://${address}:${PEER_PORT}`);
  for (const [i, member] of members.entries()) {
    const { address } = member.host;
    member.daemon = member.host.start("etcd", [
      `--name=m${i}`,
      `--data-dir=${lab.makeFolder(`m${i}`)}`,
      `--listen-client-urls=http://${address}:${CLIENT_PORT}`,
      `--advertise-client-urls=http://${address}:${CLIENT_PORT}`,
      `--listen-peer-urls=http://${address}:${PEER_PORT}`,
      `--initial-advertise-peer-urls=${peerUrls[i]}`,
      `--initial-cluster=${peerUrls.map((url, j) => `m${j}=${url}`)}`,
      `--election-timeout=${election * 1000}`,
      `--pre-vote=${preVote}`,
    ]);
    member.call = (path, body) => request(CLIENT_PORT, "POST", `/v3/${path}`, body, { host: address, timeout: 2 });
    member.serve = async () => (await member.call("kv/put", { key: btoa("x"), value: btoa("1") })).header.raft_term;
  }
  await lab.waitFor("a write on each member", () => Promise.all(members.map(({ serve }) => serve())));
  for (const member of members) {
    const { header, leader } = await member.call("maintenance/status", {});
    member.id = BigInt(header.member_id).toString(16);
    member.isLeader = header.member_id === leader;
  }
  return { nodes: members.toSorted((a, b) => b.isLeader - a.isLeader), mute: proxy?.mute };
}

/**
 * Proxies the members' peer ports. Each HTTP request carries messages one way: from the server in the response to a GET
 * of a stream, and from the client in a POST. `mute(targets)` silences those that lead from a target to another member.
 */
async function startProxy(members) {
  let muted = [];
  const open = new Set();
  const isCut = ({ sender, receiver }) => muted.includes(sender()) && !muted.includes(receiver());
  const urls = [];
  for (const member of members) {
    const server = createServer((incoming, response) => {
      const { method, url: path, headers } = incoming;
      const ends = [() => member, () => members.find(({ id }) => id === headers["x-server-from"])];
      const [sender, receiver] = method === "GET" ? ends : ends.toReversed();
      const link = { sender, receiver, response };
      open.add(link);
      response.on("close", () => open.delete(link));
      if (isCut(link)) return;
      const outgoing = forward({ host: member.host.address, port: PEER_PORT, method, path, headers }, (answer) => {
        response.writeHead(answer.statusCode, answer.headers).flushHeaders();
        answer.on("error", () => response.destroy()).on("end", () => response.end());
        answer.on("data", (data) => isCut(link) || response.write(data));
      });
      incoming.pipe(outgoing.on("error", () => response.destroy()));
      response.on("close", () => outgoing.destroy());
    });
    await once(server.listen(0, CLIENT_ADDRESS), "listening");
    urls.push(`http://${CLIENT_ADDRESS}:${server.address().port}`);
  }
  function mute(targets) {
    // A stream that has lost bytes cannot be resumed.
    for (const link of open) if (isCut(link)) link.response.destroy();
    muted = targets;
  }
  return { urls, mute };
}
