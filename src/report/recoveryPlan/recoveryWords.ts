import { BESIDES_ASSUMED_RATE } from "../../cluster/restoreTime.js";
import { formatBinarySize, formatDataSize } from "../../input/format/numbers.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { sumBy } from "../../kernel/collections.js";
import type { SiteRecovery } from "../../results/recoveryPlanResultSchema.js";

/** The most tiers that a sentence names. */
export const MAX_NAMES = 4;

/** A number, a letter or "All" does not read as a name in a sentence. */
export const nameTier = (name: string): string =>
  name === "All"
    ? "all systems"
    : /^(?:[\d–][\d./ smhd]*(?:\(ransomware .*)?|[A-Z])$/.test(name)
      ? `tier ${name}`
      : name;

export const nameTiers = (tiers: readonly { readonly name: string }[]): string =>
  listSome(
    tiers.map(({ name }) => nameTier(name)),
    MAX_NAMES,
  );

/** Names the place of recovery, such as "a second site". */
export const namePlace = ({ place, lostPlace }: SiteRecovery): string =>
  ({
    "second-site": "a second site",
    cloud: lostPlace === "site" ? "a cloud" : `another ${lostPlace}`,
    "new-hardware": "new servers",
  })[place];

export const formatRate = (bytesPerSecond: number): string => `${formatDataSize(bytesPerSecond)}/s`;

/** Formats an amount of a plan's data in the units of its input: binary for a table of VMs, and decimal for a scenario. */
export const formatTierData = ({ systemKind }: SiteRecovery, bytes: number): string =>
  systemKind === "VM" ? formatBinarySize(bytes) : formatDataSize(bytes);

export const countAllSystems = ({ tiers }: SiteRecovery): number => sumBy(tiers, ({ systems }) => systems);

/** Whether the targets of a plan cover an event. */
export const covers = ({ survive }: SiteRecovery, event: "site" | "ransomware"): boolean => survive.includes(event);

/** Returns the recovery from ransomware if the targets cover it. */
export const getCoveredRansomware = (plan: SiteRecovery): SiteRecovery["ransomware"] =>
  covers(plan, "ransomware") ? plan.ransomware : undefined;

/** Names the events that the targets cover, such as "a lost site". */
export const nameEvents = (plan: SiteRecovery): string[] =>
  flattenAndDropFalsy(covers(plan, "site") && `a lost ${plan.lostPlace}`, covers(plan, "ransomware") && "ransomware");

/** Names them as a condition, such as "the site is lost". */
export const describeEvents = (plan: SiteRecovery): string =>
  `the ${plan.lostPlace} is ${flattenAndDropFalsy(covers(plan, "site") && "lost", covers(plan, "ransomware") && "encrypted").join(" or ")}`;

/** A step of a runbook, with its place in the order in which work begins, counted from 1. */
type OrderedStep = SiteRecovery["runbook"][number] & { readonly order: number };

/** Lists the runbook of each event that the targets cover, with its most urgent tier first. */
export const listRunbooks = ({
  survive,
  runbook,
  ransomware,
}: SiteRecovery): { event: string; runbook: OrderedStep[] }[] =>
  survive.map((event) => ({
    event,
    runbook: (event === "site" ? runbook : ransomware!.runbook!)
      .map((step, i): OrderedStep => ({ ...step, order: i + 1 }))
      .sort((a, b) => a.priority - b.priority),
  }));

/** Gives the rate at which a plan's restores run, with what limits it or is added to it. */
export const describeRestoreRate = ({ bytesPerSecond, overLink, source }: SiteRecovery["restoreRate"]): string =>
  `${formatRate(overLink ?? bytesPerSecond)}${overLink ? " over the link" : ""}${source === "assumed" ? BESIDES_ASSUMED_RATE : ""}`;
