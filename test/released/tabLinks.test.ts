// @module-tag deep
import { join } from "node:path";
import { expect, it } from "vitest";
import { keepDistinct } from "../../src/kernel/collections.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { answerInventoryPurchase, answerLoadPurchase } from "../../src/web/engine/jobs/buy.js";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { answerService } from "../../src/web/engine/jobs/decide.js";
import type { JobAnswer } from "../../src/web/engine/jobs/jobAnswer.js";
import { readTables } from "../../src/web/engine/jobs/readTables.js";
import { answerSiteRecovery } from "../../src/web/engine/jobs/recoverSite.js";
import { CLUSTER_EXAMPLE_FILES, nameTables, SITE_EXAMPLE_FILES } from "../../src/web/forms/exampleTables.js";
import { decodeShareLink, type ShareLinkState } from "../../src/web/shareLink.js";
import { RELEASES, readFiles } from "./releaseFolders.mjs";

/** The stored links that name a tab. storedFiles.test.ts opens those of version 1. */
const links = RELEASES.flatMap((release) =>
  Object.entries<string>(readFiles(join(import.meta.dirname, release)))
    .filter(([name]) => /^(simulate|compare|decide|buy)-.*link\.json$/.test(name))
    .map(([name, text]) => ({ name: `${release}/${name}`, ...JSON.parse(text) })),
);

/** The fields that are not named after their flags. */
const FLAGS_OF_FIELDS: Readonly<Record<string, string>> = { "host-rto": "rto", "host-rpo": "rpo", models: "host" };

const open = (link: string) => decodeShareLink(link.slice(link.indexOf("#")));

/** Answers the form in a link, with the example files of its tab. */
async function answerForm({ compare, decide, buy }: ShareLinkState): Promise<JobAnswer> {
  if (compare) return answerComparison(compare.form, compare.scenarios, "charts");
  if (decide?.service) return answerService({ form: decide.service, needs: decide.needs });
  const files = decide ? SITE_EXAMPLE_FILES : buy!.inventory ? CLUSTER_EXAMPLE_FILES : [];
  const tables = await readTables(files, ["inventory", "quotes"]);
  const names = nameTables(files);
  if (decide) return answerSiteRecovery(decide.site!, decide.tiers!, tables, names);
  const answerPurchase = buy!.inventory ? answerInventoryPurchase : answerLoadPurchase;
  return answerPurchase({ form: buy![buy!.shows!]!, tables, names, cluster: "", model: "typed" });
}

it.each(links)("$name opens with all its content", async ({ link, sent }) => {
  expect(await open(link)).toEqual(sent);
});

/** One link for each state. Links that open with the same state get the same answer. */
const distinctLinks = keepDistinct(links, ({ sent }) => JSON.stringify(sent));

it.each(distinctLinks.filter(({ sent }) => sent.tab === "simulate"))(
  "the faults of $name play",
  async ({ link, sent }) => {
    const { faults } = simulateExperimentPlayback((await open(link)).setting!)!;
    expect(faults.map(({ fault }) => fault)).toEqual(sent.setting.faults);
  },
);

it.each(distinctLinks.filter(({ sent }) => sent.tab !== "simulate"))(
  "$name gets an answer that uses every field",
  async ({ link, sent }) => {
    const { command, files } = await answerForm(await open(link));
    const { form, service, site, inventory, load, scenarios } = sent[sent.tab];
    if (scenarios) return expect(files.map(({ text }) => text)).toEqual(scenarios);
    // Some fields are parts of one flag: --host cores=64, --rto node=1h,site=8h and --set KEY=VALUE.
    const typed = command
      .join(" ")
      .replace(/--(r[tp]o) node=(\w+),site=/g, "$1 $2 site-$1 ")
      .replace(/--(r[tp]o) node=/g, "$1 ")
      .replaceAll("--set ", "set:")
      .replaceAll("=", " ");
    for (const [name, value] of Object.entries<string>(form ?? service ?? site ?? inventory ?? load))
      expect(typed).toContain(`${FLAGS_OF_FIELDS[name] ?? name} ${value.replaceAll("=", " ")}`);
  },
);
