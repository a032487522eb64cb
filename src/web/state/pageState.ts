// The state of all tabs, as links and saved pages carry it, and the files that are dropped on any of them.

import { batch } from "@preact/signals";
import { EXAMPLES } from "../examples.js";
import { type PlaybackScenarioAndFaults, type ShareLinkState, TABS, type Tab } from "../shareLink.js";
import { whenParsed } from "../whenParsed.js";
import { activeTab, userNoticeMessage } from "./activeTab.js";
import { captureBuy, openPurchaseFiles, restoreBuy } from "./buyState.js";
import { captureCompare, restoreCompare } from "./compareState.js";
import { configReview, openConfigFiles } from "./configFilesState.js";
import { captureDecide, openSiteFiles, restoreDecide } from "./decideState.js";
import { loadFiles } from "./loadFiles.js";
import { fillTabs } from "./questionState.js";
import {
  captureSimulation,
  DEFAULT_PLAYBACK_SCENARIO,
  quickCallEngineWorker,
  restoreSimulation,
} from "./scenarioAndFaultActions.js";

const CAPTURE: Readonly<Record<Tab, () => ShareLinkState>> = {
  simulate: captureSimulation,
  compare: () => ({ compare: captureCompare() }),
  decide: () => ({ decide: captureDecide() }),
  buy: () => ({ buy: captureBuy() }),
};

/** Removes what hasim does not read from a scenario, unless hasim wrote it. */
const reduceScenario = async (text: string): Promise<string> =>
  EXAMPLES.some(({ setting }) => setting.scenario === text) || Object(configReview.value).scenario === text
    ? text
    : quickCallEngineWorker.call("omitUnreadText", text);

const reduceSetting = async (setting: PlaybackScenarioAndFaults): Promise<PlaybackScenarioAndFaults> => ({
  ...setting,
  scenario: await reduceScenario(setting.scenario),
});

/** Returns the state of some tabs, without the comments of its scenarios. */
async function captureTabs(tabs: readonly Tab[]): Promise<ShareLinkState> {
  const state: ShareLinkState = Object.assign({ tab: activeTab.value }, ...tabs.map((tab) => CAPTURE[tab]()));
  const { setting, before, compare, decide } = state;
  return {
    ...state,
    ...(setting && { setting: await reduceSetting(setting) }),
    ...(before && { before: await reduceSetting(before) }),
    ...(compare?.scenarios && {
      compare: { ...compare, scenarios: await Promise.all(compare.scenarios.map(reduceScenario)) },
    }),
    ...(decide?.needs && { decide: { ...decide, needs: await reduceScenario(decide.needs) } }),
  };
}

/** Returns the state of the tab on display, for a link. */
export const captureTab = (): Promise<ShareLinkState> => captureTabs([activeTab.value]);

/** Returns the state of all tabs, for a saved page. */
export const capturePage = (): Promise<ShareLinkState> => captureTabs(TABS);

/** Restores a state. If it has no playback, or that fails, Simulate plays `fallback`. */
export const restorePage = (load: () => Promise<ShareLinkState>, fallback: PlaybackScenarioAndFaults): Promise<void> =>
  restoreSimulation(async () => {
    const tabBefore = activeTab.peek();
    const state = await load();
    const { tab = "simulate", compare, decide, buy } = state;
    await whenParsed;
    batch(() => {
      if (compare) restoreCompare(compare);
      if (decide) restoreDecide(decide);
      if (buy) restoreBuy(buy);
      // The user may have chosen a tab meanwhile.
      if (activeTab.peek() === tabBefore) activeTab.value = tab;
      if ((tab === "decide" && decide?.hadFiles) || (tab === "buy" && buy?.hadFiles))
        userNoticeMessage.value =
          "This was made with files, which a link or a saved page never carries. Open them again, and restate any cluster or rule of a tier.";
    });
    return state;
  }, fallback);

const TABLE_FILE = /\.(?:xls[xm]?|csv|tsv|md)$/i;

/** Whether a scenario is more than a design. */
const isQuestion = (text: string): boolean =>
  /^(tables|purchase|compare|simulation|zones|regions|sites: \d|needs)\b/m.test(text) && !/^apiVersion:/m.test(text);

/** Fills all tabs from a scenario, with the tables that were dropped beside it. */
const openQuestion = (text: string, tables: readonly File[]): Promise<void> =>
  restorePage(async () => {
    const { loaded } = await loadFiles(tables);
    const kinds = await quickCallEngineWorker.call("recognizeTables", loaded);
    return fillTabs(
      text,
      loaded.map((file, i) => ({ ...file, kind: kinds[i] })),
    );
  }, DEFAULT_PLAYBACK_SCENARIO);

/** Opens files in the tab on display if it takes any. Otherwise tables go to Buy, and other files to Simulate. */
export async function openDroppedFiles(files: readonly File[]): Promise<void> {
  const others = files.filter(({ name }) => !TABLE_FILE.test(name));
  const isYaml = others.length === 1 && /\.ya?ml$/i.test(others[0].name);
  const [scenario] = isYaml ? (await loadFiles(others)).loaded : [];
  const text = scenario ? await quickCallEngineWorker.call("decodeText", scenario.bytes) : "";
  if (isQuestion(text))
    return openQuestion(
      text,
      files.filter((file) => file !== others[0]),
    );
  if (activeTab.value === "decide") return openSiteFiles(files);
  if (activeTab.value === "buy" || files.every(({ name }) => TABLE_FILE.test(name))) return openPurchaseFiles(files);
  activeTab.value = "simulate";
  return openConfigFiles(files);
}
