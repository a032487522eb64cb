// @module-tag deep

import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { keepDistinct } from "../../src/kernel/collections.js";
import { simulateExperimentPlayback } from "../../src/web/engine/experimentPlayback.js";
import { convertOlderLink } from "../../src/web/engine/question/olderLinks.js";
import { showQuestion } from "../../src/web/engine/question/showQuestion.js";
import { decodeShareLink } from "../../src/web/shareLink.js";
import { answerWork, showWork } from "../web/askPage.js";
import { RELEASES, readFiles } from "./releaseFolders.mjs";

/** The stored links that name a tab. storedFiles.test.ts opens those of version 1. */
const links = RELEASES.flatMap((release) =>
  Object.entries<string>(readFiles(join(import.meta.dirname, release)))
    .filter(([name]) => /^(simulate|compare|decide|buy)-.*link\.json$/.test(name))
    .map(([name, text]) => ({ name: `${release}/${name}`, ...JSON.parse(text) })),
);

const open = (link: string) => decodeShareLink(link.slice(link.indexOf("#")));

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

const formLinks = distinctLinks.filter(({ sent }) => sent.tab !== "simulate" && !sent.question);
const questionLinks = distinctLinks.filter(({ sent }) => sent.tab !== "simulate" && sent.question);

it.each(questionLinks)("the question in $name gets an answer", async ({ link }) => {
  const { tab, question } = await open(link);
  const { view } = showQuestion(question.text, tab);
  expect((await answerWork({ question: question.text, files: [] }, view)).conclusion).not.toEqual([]);
});

it.each(formLinks)("$name gets an answer that uses every field", async ({ link, sent }) => {
  const work = convertOlderLink(await open(link));
  const { form, scenarios, tiers, ...halves } = sent[sent.tab];
  const view = form ? (scenarios ? "designs" : "architectures") : Object.keys(halves)[0];
  const { shown, read } = await showWork(work, view);
  expect((await answerWork(work, view)).conclusion).not.toEqual([]);
  if (scenarios) return expect(shown.designs.map((text) => parse(text))).toEqual(scenarios.map((text) => parse(text)));
  if (tiers) expect(read.tables.tiers.tiers.map(({ name }) => name)).toEqual(tiers.map(({ tier }) => tier));
  // A value may now be shown in another field: that of its flag, or those for the parts of a host.
  const values = Object.values(shown.form);
  for (const [name, value] of Object.entries<string>(form ?? halves[view]))
    if (name === "models")
      expect(["cores", "memory", "price"].map((part) => `${part}=${shown.form[part]}`).join()).toBe(value);
    else if (name.startsWith("set:")) expect(values).toContain(value);
    else expect(shown.form[name], name).toBe(value);
});
