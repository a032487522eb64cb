import { batch, computed, effect, signal } from "@preact/signals";
import type { Inventory } from "../../importers/inventory/inventoryTypes.js";
import type { judgeService, MapCell, ServiceAnswer, ServiceQuestion } from "../engine/jobs/decide.js";
import type { DisplayedCaveats } from "../engine/jobs/jobAnswer.js";
import { toKey } from "../exampleAnswers.js";
import { SITE_EXAMPLE_FILES } from "../forms/exampleTables.js";
import type { Field } from "../forms/field.js";
import { DOWNTIME_COST, RPO, RTO, SERVICE_EXAMPLE, SITE_EXAMPLE } from "../forms/jobFields.js";
import { clearSiteTargets, hasSiteTarget, separateSiteTargets } from "../forms/siteTargets.js";
import {
  completeTierRow,
  EXAMPLE_TIERS,
  omitExampleTiers,
  omitVmNames,
  sortTierNames,
  type TierRow,
  toTierRow,
} from "../forms/tierRows.js";
import type { DecideLink } from "../shareLink.js";
import { activeTab } from "./activeTab.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { LiveResult } from "./liveResult.js";
import { OpenTables } from "./openTables.js";
import { createTabForm, editForm } from "./sharedValues.js";

export const decideSubject = signal<"service" | "site">("service");
const isShown = (subject: typeof decideSubject.value) =>
  activeTab.value === "decide" && decideSubject.value === subject;

const { form: serviceForm, example: serviceExample } = createTabForm("service", SERVICE_EXAMPLE);
/** The scenario that the form overrides, if there is one. */
export const needsText = signal<string>();

/** Keeps the site's targets and its switch in step after an edit: such a target means that the site's loss must be survived. */
export function settleSiteTargets(wasSwitched: boolean): void {
  const form = separateSiteTargets(serviceForm.value);
  if (form.survive || !hasSiteTarget(form)) editForm(serviceForm, form);
  else if (wasSwitched) editForm(serviceForm, clearSiteTargets(form));
  // The switch would override what a scenario has to survive.
  else editForm(serviceForm, needsText.value === undefined ? { ...form, survive: "site" } : form);
}

const question = computed((): ServiceQuestion | undefined =>
  isShown("service") ? { form: serviceForm.value, needs: needsText.value } : undefined,
);

export const verdict = new LiveResult<ReturnType<typeof judgeService>>(
  () => {
    const asked = question.value;
    return (
      asked && { key: toKey("verdict", asked.form, asked.needs), run: (worker) => worker.call("judgeService", asked) }
    );
  },
  { findBuilt: findBuiltAnswer },
);

/** The table of options. It uses the figures that the verdict has, and so waits for the sliders to rest before it takes their worker. */
export const reasons = new LiveResult<ServiceAnswer>(
  () => {
    const asked = question.value;
    return (
      asked && { key: toKey("reasons", asked.form, asked.needs), run: (worker) => worker.call("answerService", asked) }
    );
  },
  { delayMs: 500, worker: verdict.worker, findBuilt: findBuiltAnswer },
);

/** The caveats of that table, which take longer. */
export const caveats = new LiveResult<DisplayedCaveats>(
  () => {
    const asked = reasons.isBusy.value ? undefined : question.value;
    return (
      asked && {
        key: toKey("caveats", asked.form, asked.needs),
        run: (worker) => worker.call("findServiceCaveats", asked),
      }
    );
  },
  { delayMs: 50, worker: verdict.worker, findBuilt: findBuiltAnswer },
);

/** The cheapest design at each stop of the RTO and of another field. */
export interface DecisionGrid {
  readonly key: string;
  readonly rowField: Field;
  /** By row and then by column. */
  readonly cells: readonly (readonly MapCell[])[];
}

export const decisionGrid = signal<DecisionGrid>();
export const isMapping = signal(false);

/** How long the sliders must rest before the map takes their worker, in ms. */
const MAP_DELAY_MS = 200;
/** The map that the worker has judged completely. Until then, a built map is judged too, which makes the sliders fast. */
let judgedMapKey: string | undefined;

effect(() => {
  const asked = question.value;
  if (!asked || verdict.problems.value.length > 0) {
    isMapping.value = false;
    return;
  }
  const rowField = asked.form.survive ? RPO : DOWNTIME_COST;
  const key = toKey("map", { ...asked.form, [RTO.name]: "", [rowField.name]: "" }, asked.needs);
  if (key === judgedMapKey && key === decisionGrid.peek()?.key) {
    isMapping.value = false;
    return;
  }
  const built = findBuiltAnswer<DecisionGrid["cells"]>(key);
  if (built) decisionGrid.value = { key, rowField, cells: built };
  isMapping.value = !built;
  if (verdict.isBusy.value) return;
  let isWanted = true;
  const timer = setTimeout(async () => {
    while (isWanted && (judgedMapKey !== key || key !== decisionGrid.peek()?.key)) {
      const cells = await verdict.worker.call("extendMap", asked, rowField.name).catch(() => undefined);
      if (!isWanted) return;
      if (!cells) {
        decisionGrid.value = undefined;
        break;
      }
      judgedMapKey = cells.flat().includes(undefined) ? undefined : key;
      if (!built) decisionGrid.value = { key, rowField, cells };
    }
    isMapping.value = false;
  }, MAP_DELAY_MS);
  return () => {
    isWanted = false;
    clearTimeout(timer);
  };
});

/** Shows the decision for a scenario with `needs:`, with no field overriding it. */
export function openNeeds(needs: string): void {
  batch(() => {
    restoreDecide({ service: {}, needs });
    activeTab.value = "decide";
  });
}

const { form: siteForm, example: exampleValues } = createTabForm("site", SITE_EXAMPLE);

export { serviceForm, siteForm };

export const tierRows = signal<readonly TierRow[]>(EXAMPLE_TIERS);
export const siteTables = new OpenTables("site", SITE_EXAMPLE_FILES, ["inventory", "quotes", "tiers", "restores"], () =>
  isShown("site"),
);

export const siteRecovery = new LiveResult(
  () => {
    const form = siteForm.value;
    const rows = tierRows.value;
    const opened = siteTables.opened.value;
    if (!isShown("site") || !opened?.tables.subject) return undefined;
    return {
      key: toKey("site", form, rows, opened.key),
      run: (worker) => worker.call("answerSiteRecovery", form, rows, opened.tables, opened.names),
    };
  },
  { restarts: true, files: siteTables },
);

/** The tiers to start from, without targets: those that the VMs name, and one for the rest. VMs with targets of their own need none. */
function suggestTiers({ listedVms = [] }: Inventory): TierRow[] {
  if (listedVms.some((vm) => (vm.rto ?? vm.rpo ?? vm.ransomwareRto ?? vm.ransomwareRpo) !== undefined)) return [];
  const named = sortTierNames([...new Set(listedVms.flatMap(({ tier }) => tier || []))]);
  const hasRest = named.length === 0 || listedVms.some(({ tier }) => !tier);
  return [...named.map((name) => toTierRow(name)), ...(hasRest ? [toTierRow(named[0] ? "Other" : "All", "*")] : [])];
}

/** The rows that were last read from a file. Reading it again must not undo their edits. */
let rowsFromFile: string | undefined;

effect(() => {
  const opened = siteTables.opened.value;
  if (!opened) return;
  const { tiers } = opened.tables;
  if (tiers && JSON.stringify(tiers) !== rowsFromFile) tierRows.value = tiers;
  rowsFromFile = JSON.stringify(tiers);
});

/** Whether the tiers were written for the example's VMs. */
let areTiersForExample = true;
/** The tiers that the last inventory gave. Unless they were edited, the next one replaces them. */
let suggestedTiers: readonly TierRow[] | undefined;

siteTables.onOwnSubject((inventory) => {
  exampleValues.clear();
  const isReplaceable = areTiersForExample || tierRows.value === suggestedTiers;
  const own = areTiersForExample ? omitExampleTiers(tierRows.value) : [];
  areTiersForExample = false;
  if (!isReplaceable || siteTables.opened.value!.tables.tiers) return;
  suggestedTiers = suggestTiers(inventory as Inventory);
  tierRows.value = own.length > 0 ? own : suggestedTiers;
});

export async function openSiteFiles(files: readonly File[]): Promise<void> {
  decideSubject.value = "site";
  await siteTables.open(files);
}

export function showSiteExample(): void {
  batch(() => {
    siteTables.showExample();
    exampleValues.refill();
    tierRows.value = EXAMPLE_TIERS;
    areTiersForExample = true;
  });
}

export function captureDecide(): DecideLink {
  if (decideSubject.value === "service") return { service: serviceForm.value, needs: needsText.value };
  const hadFiles = siteTables.hasOwnFiles.value || siteTables.files.value.length === 0;
  const tiers = hadFiles ? omitVmNames(tierRows.value) : tierRows.value;
  return { site: siteForm.value, tiers, hadFiles };
}

export function restoreDecide({ service, needs, site, tiers, hadFiles }: DecideLink, isOwn = false): void {
  decideSubject.value = site ? "site" : "service";
  if (!site) {
    serviceExample.restore(service ?? SERVICE_EXAMPLE, isOwn);
    needsText.value = needs;
    return;
  }
  exampleValues.restore(site, hadFiles);
  areTiersForExample = !hadFiles || !tiers;
  tierRows.value = tiers?.map(completeTierRow) ?? EXAMPLE_TIERS;
  if (hadFiles) siteTables.closeExample();
  else siteTables.showExample();
}
