import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { ALL_TARGET_KINDS, TARGET_LABELS } from "../../importers/tables/targetColumns.js";
import { advice, flag, type Message, say, seeFlag, setFlag } from "../../input/format/messages/message.js";
import { restoreMessages } from "../../input/format/messages/storedMessages.js";
import { flattenAndDropFalsy, listSome } from "../../input/format/wordingHelpers.js";
import { formatDuration } from "../../input/units/duration.js";
import { listRtoRpoTargets } from "../../objectives/rtoRpoTargets.js";
import { omitSiteLossTargets } from "../../objectives/siteLoss/siteLossTargets.js";
import { listStatedInputs } from "../../scenario/statedInputs.js";
import type { RecoveryTier } from "../../study/siteLoss/tiers/recoveryTier.js";
import { listAwaitedTiers } from "../../study/siteLoss/tiers/recoveryTier.js";
import type { UnusedInput } from "../../study/unusedInputs/findUnusedInputs.js";
import { findUnusedInputs, warnOfUnusedInputs } from "../../study/unusedInputs/findUnusedInputs.js";
import { listInputNotices } from "../../study/warnings/inputWarnings.js";
import { warnOfDoubts } from "../sizing/purchase/unusedPurchaseInputs.js";
import { crossesLinkAfterAttack, type RecoveryQuestion } from "./decideRecovery.js";
import { findRansomwareTarget } from "./recoveryTerms.js";

/** Lists the warnings about the inputs of a plan for a whole site. */
export const listRecoveryWarnings = (question: RecoveryQuestion): ScenarioWarning[] => [
  ...warnOfUnusedInputs(listUnusedRecoveryInputs(question)),
  ...warnOfDoubts(restoreMessages(question.request.restores, question.request.restores?.warnings)),
  ...question.site.warnings,
  ...listDoubts(question),
  ...(question.terms.survive.includes("site") ? warnOfTighterTargets(question.site.tiers) : []),
  ...listInputNotices(question.terms.scenario),
];

/** The fields that matter only if the targets cover each event. */
const FIELDS_BY_EVENT = {
  site: ["recovery.place", "recovery.strategy", "recovery.replica", "recovery.space", "needs.data.link"],
  ransomware: ["needs.immutableCopy", "needs.dataValue", "needs.dataLossCost"],
};

/** Lists the flags that cannot affect a plan for a whole site. */
function listUnusedRecoveryInputs({ site, terms, request: { restores, spent } }: RecoveryQuestion): UnusedInput[] {
  const { scenario, otherOverrides, survive, lostPlace } = terms;
  const { objectives } = scenario;
  const isAlone = spent === undefined;
  const others = listStatedInputs({}, isAlone ? otherOverrides : {});
  const reason = say`this plan covers only ${survive.includes("ransomware") ? "disasters" : "the loss of a site"}${advice`. To cover a failed host too, give it a target, as in ${flag("--rto", "node=15m,site=4h")}`}`;
  const uncovered = (["site", "ransomware"] as const).filter((event) => isAlone && !survive.includes(event));
  const toCover = say`it applies only with ${flag("--survive", `${lostPlace},ransomware`)}`;
  const listUnusedTargets = (target: "rto" | "rpo"): UnusedInput[] => {
    const classes = listRtoRpoTargets(omitSiteLossTargets(objectives[target], objectives)).map(({ of }) => of);
    const describe = (qualifier: string, why: Message) => ({
      field: `objectives.${target}`,
      name: `--${target}`,
      qualifier,
      value: "",
      reason: why,
      target,
    });
    return flattenAndDropFalsy(
      classes.some((of) => of && of !== "corruption") && describe("for other failures", reason),
      classes.includes("corruption") && uncovered.includes("ransomware") && describe("for corruption", toCover),
    );
  };
  return findUnusedInputs(
    { ...scenario.statedInputs, ...others },
    {
      ...Object.fromEntries(Object.keys(others).map((field) => [field, reason])),
      ...Object.fromEntries(uncovered.flatMap((event) => FIELDS_BY_EVENT[event].map((field) => [field, toCover]))),
      ...(crossesLinkAfterAttack(site) && { "needs.data.link": false }),
      "needs.siteLossEvery":
        isAlone &&
        site.tiers.every(({ downtimeCost }) => downtimeCost === 0) &&
        say`no total counts the loss of the site${seeFlag("--downtime-cost")}`,
      "needs.safeguards.waive": isAlone && "the plan for a whole site always keeps backups",
      "needs.data.restoreRate": restores && "the measured restores replace it",
      "ransomware.restore":
        isAlone && say`a whole site takes ransomware.contain, ransomware.check and ${flag("--restore-rate")} instead`,
    },
  ).concat(isAlone ? (["rto", "rpo"] as const).flatMap(listUnusedTargets) : []);
}

/** Warns of the targets and the hosts that the plan does not use, and of a guessed exchange rate. */
function listDoubts({ site, terms, request: { purchase, tiers } }: RecoveryQuestion): ScenarioWarning[] {
  const { survive, lostPlace, rto, rpo, scenario } = terms;
  const { objectives, prices } = scenario;
  const [ransomwareRto, ransomwareRpo] = [objectives.rto, objectives.rpo].map(findRansomwareTarget);
  const general = { rto, rpo, ransomwareRto, ransomwareRpo };
  const replaced = ALL_TARGET_KINDS.filter(
    (kind) =>
      tiers &&
      site.tiers.every((tier) => tier[kind] !== undefined && tier[kind] !== general[kind]) &&
      site.tiers.some((tier) => tier[kind]! > general[kind]!),
  );
  const { downtimeCurrency = prices.currency } = site;
  const hasOwn = site.tiers.some(({ ransomwareRto, ransomwareRpo }) => (ransomwareRto ?? ransomwareRpo) !== undefined);
  return warnOfDoubts(
    flattenAndDropFalsy(
      replaced.map(
        (kind) =>
          `The ${TARGET_LABELS[kind]} of ${formatDuration(general[kind]!)} applies to no tier, because each has its own.`,
      ),
      (purchase.owned ?? purchase.models[0]) &&
        !survive.includes("site") &&
        "The stated hosts were not used, because ransomware leaves the present ones.",
      downtimeCurrency !== prices.currency &&
        survive.includes("ransomware") &&
        say`Downtime costs in ${downtimeCurrency} were weighed against prices in ${prices.currency} at a guessed rate. Use one currency${advice`, with ${flag("--exchange-rate")} if need be`}.`,
      hasOwn &&
        site.systemKind === "VM" &&
        !survive.includes("ransomware") &&
        say`The targets for ransomware were not checked.${advice` ${setFlag("--survive", `${lostPlace},ransomware`, "Add")}.`}`,
      rpo !== undefined &&
        !survive.includes("site") &&
        say`The RPO does not apply after ransomware.${advice` If it should, ${setFlag("--rpo", `corruption=${formatDuration(rpo).replace(" ", "")}`)}.`}`,
    ),
  );
}

/** Warns of each tier that has a tighter RTO than one that it waits for. */
const warnOfTighterTargets = (tiers: readonly RecoveryTier[]): ScenarioWarning[] =>
  tiers.flatMap(({ name, rto }, tier) => {
    const looser = [...listAwaitedTiers(tiers)[tier]!]
      .map((other) => tiers[other]!)
      .filter((other) => rto !== undefined && other.rto !== undefined && other.rto > rto);
    if (!looser[0]) return [];
    const names = listSome(
      looser.map((other) => `${other.name} (${formatDuration(other.rto!)})`),
      2,
    );
    const text = `${name} cannot be back before ${names}, which it waits for, but its own RTO of ${formatDuration(rto!)} is tighter. The plan holds ${looser[1] ? "them" : "both"} to that.`;
    return { code: "rto-tighter-than-dependency", text };
  });
