import { loadPresetCatalog } from "../../api/presetCatalog.js";
import { unwrapOrThrowInputError } from "../../input/diagnostics/inputError.js";
import { parseYesOrNo } from "../../input/document/coerceScalar.js";
import type { ParsedValidScenario } from "../../jobs/requests/resolveScenarioDesigns.js";
import { getValueAtPath, type ScenarioOverrides } from "../../scenario/commandLineOverrides.js";
import { declinesWitness } from "../../scenario/completeQuorum.js";
import { type NormalizedScenarioData, parseAndNormalizeScenario } from "../../scenario/parseNormalizedDocument.js";
import { parseScenario } from "../../scenario/parseScenario.js";

/**
 * A scenario, or one of its blocks, as editable plain data with normalized keys. An edited draft is parsed again before
 * it is used.
 */
// biome-ignore lint/suspicious/noExplicitAny: the scenario parser validates it.
export type UnvalidatedScenarioObject = Record<string, any>;

/** The style in which the command line prints to a pipe. */
export const PLAIN_TEXT_STYLE = { color: false, width: 80 };

/** The sections that the usual safeguards add, unless a cluster says no to them. */
const SAFEGUARD_SECTIONS = ["fencing", "storage", "replication", "backup"];

/** Writes into a cluster what it declines. Normalizing leaves that out, so the usual safeguards would add it again. */
function restoreDeclined(cluster: UnvalidatedScenarioObject, written: unknown): void {
  for (const key of SAFEGUARD_SECTIONS)
    if (parseYesOrNo(getValueAtPath(written, [key])) === false) cluster[key] ??= false;
  if (declinesWitness(written)) {
    const quorum = typeof cluster.quorum === "string" ? { policy: cluster.quorum } : cluster.quorum;
    cluster.quorum = { ...quorum, witness: quorum?.witness ?? "none" };
  }
}

/** Returns data that means the same as a scenario's text with these flags. */
export const parseOverriddenScenario = (text: string, overrides: ScenarioOverrides): UnvalidatedScenarioObject =>
  toPlainScenario(parseAndNormalizeScenario(text, "", loadPresetCatalog(), overrides));

/** Returns a normalized document as data that means the same as what was stated. */
export function toPlainScenario({
  data,
  stated,
}: Pick<NormalizedScenarioData, "data" | "stated">): UnvalidatedScenarioObject {
  const root: UnvalidatedScenarioObject = JSON.parse(JSON.stringify(data));
  if (!root?.safeguards) return root;
  for (const written of [stated?.written, stated?.after]) {
    restoreDeclined(root, written);
    for (const [name, service] of Object.entries<UnvalidatedScenarioObject>(root.stack?.services ?? {}))
      restoreDeclined(service, getValueAtPath(written, ["stack", "services", name]));
  }
  return root;
}

export const parseScenarioUnvalidated = (text: string): UnvalidatedScenarioObject => parseOverriddenScenario(text, {});

/**
 * Parses a scenario's text.
 * @throws InputError listing every problem.
 */
export const parseScenarioOrThrow = (text: string, file = "scenario.yaml"): ParsedValidScenario =>
  unwrapOrThrowInputError(parseScenario(text, file, loadPresetCatalog()));
