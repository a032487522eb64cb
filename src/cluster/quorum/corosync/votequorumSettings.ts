/**
 * The `quorum` section of corosync.conf, in the terms of votequorum(5). Nodes are numbered from 0 in the order of their
 * ids.
 */
export interface CorosyncConfQuorumSettings {
  /** Votes of each node in the nodelist (`quorum_votes`, default 1). The length is the number of nodes. */
  readonly votes: readonly number[];
  /** two_node: either node stays quorate alone, and fencing must decide. Implies `waitForAll` unless that is set. */
  readonly twoNode?: boolean;
  /** wait_for_all: an inquorate node waits until all votes have been present at once. */
  readonly waitForAll?: boolean;
  /**
   * auto_tie_breaker: which half of an even split stays quorate. That with the lowest or highest node of the last
   * quorate membership, or with the first node of a list.
   */
  readonly autoTieBreaker?: "none" | "lowest" | "highest" | readonly number[];
  /**
   * last_man_standing: after a loss and the window, a quorate partition lowers its expected votes to its live members.
   */
  readonly lastManStanding?: boolean;
  /** allow_downscale: a node that leaves gracefully lowers the expected votes, but never below the configured value. */
  readonly allowDownscale?: boolean;
  readonly device?: QdeviceSettings | undefined;
}

/** A quorum device of model `net`: an external daemon (qnetd) that gives its votes to one partition. */
export interface QdeviceSettings {
  /**
   * `ffsplit` votes for exactly one half. `lms` votes for the partition with the most connected nodes, even a single
   * one.
   */
  readonly algorithm: "ffsplit" | "lms";
  /** The node whose partition wins a tie. */
  readonly tieBreaker: "lowest" | "highest" | number;
  /** 1 for ffsplit, nodes − 1 for lms. */
  readonly votes: number;
}

/** The votequorum settings as the daemon applies them, with defaults filled in and conflicting options disabled. */
export interface EffectiveVotequorumSettings {
  readonly nodes: number;
  readonly votes: readonly number[];
  /** The expected votes when a node starts. */
  readonly expected: number;
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  readonly tieBreaker: "none" | "lowest" | "highest" | readonly number[];
  readonly lastManStanding: boolean;
  readonly allowDownscale: boolean;
  readonly device: QdeviceSettings | null;
}

/**
 * Resolves the settings as Corosync does: a tie-breaker disables `two_node`, a tie-breaker on an odd number of votes is
 * ignored without `wait_for_all`, and `last_man_standing` needs one vote per node. Sources: corosync 3.1,
 * exec/votequorum.c (votequorum_readconfig), votequorum(5).
 * @throws RangeError for what Corosync rejects: a device combined with two_node, last_man_standing, a tie-breaker or
 * allow_downscale, and a tie-breaker with last_man_standing on an odd number of votes without wait_for_all.
 */
export function resolveVotequorumSettings(settings: CorosyncConfQuorumSettings): EffectiveVotequorumSettings {
  const { votes, device = null, lastManStanding = false, allowDownscale = false } = settings;
  if (votes.length === 0 || votes.some((v) => !Number.isInteger(v) || v < 0)) {
    throw new RangeError("votequorum: every node needs a whole number of votes, zero or more");
  }
  const expected = votes.reduce((sum, v) => sum + v, 0);
  const requested = settings.autoTieBreaker ?? "none";
  const twoNodeSet = settings.twoNode ?? false;
  const waitForAll = settings.waitForAll ?? twoNodeSet;
  const isTieBreakerIgnored = requested !== "none" && expected % 2 === 1 && !waitForAll;
  if (isTieBreakerIgnored && lastManStanding) {
    throw new RangeError(
      "votequorum: a tie-breaker with last_man_standing on an odd number of votes needs wait_for_all",
    );
  }
  if (device) rejectWithDevice({ two_node: twoNodeSet, last_man_standing: lastManStanding });
  if (device) rejectWithDevice({ auto_tie_breaker: requested !== "none", allow_downscale: allowDownscale });
  return {
    nodes: votes.length,
    votes,
    expected,
    twoNode: twoNodeSet && requested === "none",
    waitForAll,
    tieBreaker: isTieBreakerIgnored ? "none" : requested,
    lastManStanding: lastManStanding && votes.every((v) => v <= 1),
    allowDownscale,
    device,
  };
}

function rejectWithDevice(options: Readonly<Record<string, boolean>>): void {
  for (const [name, on] of Object.entries(options)) {
    if (on) throw new RangeError(`votequorum: a quorum device and ${name} exclude each other`);
  }
}
