import type { Queue } from "bullmq";
import { getBuildId } from "../serializedTask.js";

/** A client or a worker of any build. The server lists it as long as it is connected. */
interface QueueMember {
  readonly id: string;
  readonly build: string;
  /** 0 for a client. */
  readonly threads: number;
}

export const formatMemberName = ({ id, build, threads }: QueueMember): string => `hasim/${build}/${threads}/${id}`;

/** Returns the id of the client that added a job. */
export const getJobOwner = (jobId: string): string => jobId.split("-")[0]!;

/**
 * Lists the members that use the same database as `ownId`. Returns undefined if the server does not list them, as when
 * a Redis ACL forbids `CLIENT LIST`. Work is then still shared, but hasim cannot report missing workers, delete the
 * queue or remove the jobs of a killed client.
 */
export async function listMembers(queue: Queue, ownId: string): Promise<QueueMember[] | undefined> {
  const lists = await queue
    .getBackend()
    .getClientList()
    .catch(() => []);
  const connections = [...lists.join("\n").matchAll(/\bname=hasim\/(\S+)\/(\d+)\/(\w+)(?:.* db=(\d+))?/g)];
  const members = connections.map(([, build, threads, id, db]) => ({ id: id!, build: build!, threads: +threads!, db }));
  const own = members.find(({ id }) => id === ownId);
  return own && [...new Map(members.filter(({ db }) => db === own.db).map((member) => [member.id, member])).values()];
}

export const listJobIds = (queue: Queue): Promise<string[]> =>
  queue.getRanges(["waiting", "active", "completed", "failed"], 0, -1);

/** Removes a member's jobs, or the whole queue if nobody else uses it, and disconnects. */
export async function leaveQueue(queue: Queue, ownId: string): Promise<void> {
  const members = await listMembers(queue, ownId);
  if (members?.filter(({ build }) => build === getBuildId()).length === 1) await queue.obliterate({ force: true });
  else await Promise.all((await listJobIds(queue)).map((id) => getJobOwner(id) === ownId && queue.remove(id)));
  await queue.close();
}
