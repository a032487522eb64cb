import { deterministic } from "../../../kernel/distributions/deterministic.js";
import type { ReactionsByDiskFault } from "../incident/diskFaults.js";

/** How a MySQL or MariaDB server reacts to disk faults, in any kind of cluster. */
export const INNODB_DISK_FAULT_REACTIONS: ReactionsByDiskFault<"kill"> = {
  diskFull: {
    does: "the server waits for room for its binary log, and stays a member",
    source: "MySQL bug 102515, MDEV-27803",
  },
  diskSlow: {
    as: "kill",
    after: deterministic({ value: 600 }),
    does: "commits hang until InnoDB has waited 600 s for a latch, and aborts the server",
  },
  diskLoss: { as: "kill", does: "the server cannot write its logs, and aborts" },
};
