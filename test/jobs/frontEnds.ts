// Generated questions for each job, and how each front end asks them.

import fc from "fast-check";
import * as library from "../../src/index.js";
import { findFieldOfFlag } from "../../src/scenario/overrides/flaggedFields.js";
import { computeDisplayedMetrics } from "../../src/web/engine/availabilityMetrics.js";
import { answerService, planService } from "../../src/web/engine/jobs/decide.js";
import type { JobAnswer } from "../../src/web/engine/jobs/jobAnswer.js";
import { askPage, fillView, listDesigns } from "../web/askPage.js";

/** The answers of the front ends that can ask a question. The page says which command gives its answer. */
export interface Answers {
  readonly page?: JobAnswer;
  readonly library?: object;
  readonly command?: readonly string[];
  /** The user's own files. */
  readonly files?: Record<string, string>;
}

const pick = fc.constantFrom;
const count = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));
/** Each field is stated in most cases. */
const some = (fields: Record<string, fc.Arbitrary<unknown>>) => fc.record(fields, { requiredKeys: [] });
const merge = (required: Record<string, fc.Arbitrary<unknown>>, optional: Record<string, fc.Arbitrary<unknown>>) =>
  fc.record({ ...required, ...optional }, { requiredKeys: Object.keys(required) });

const ARCHITECTURES = ["single", "active-passive", "n+1", "active-active"];
const availability = pick("99%", "99.9%", "99.999%");
const downtimeCost = count(1, 90).map((hundreds) => `$${100 * hundreds}/h`);
const mtbf = count(60, 900).map((days) => `${days}d`);
const rto = pick("5m", "4h", "3d");
const slo = fc.record({ target: availability });
const growth = count(1, 30).map((percent) => `${percent}%`);

const cluster = merge(
  { architecture: pick(...ARCHITECTURES) },
  { mtbf, downtimeCost, slo, seed: count(1, 99), objectives: some({ availability, rto }) },
);
const services = fc.record({
  db: fc.record({ architecture: pick("single", "active-passive"), mtbf }),
  web: fc.record({ availability, dependsOn: fc.constant(["db"]) }),
});
const stack = merge({ stack: fc.record({ services }) }, { downtimeCost, slo, objectives: some({ availability }) });

const table = (header: string, ...cells: fc.Arbitrary<unknown>[]) =>
  fc
    .array(fc.tuple(...cells), { minLength: 2, maxLength: 3 })
    .map((rows) => [header, ...rows.map((row, i) => [`item-${i}`, ...row].join())].join("\n"));
const vms = table("Name,Count,vCPUs,Memory (GB),Disk (GB)", count(1, 30), count(1, 8), count(2, 64), count(20, 900));
const quotes = table(
  "Name,Cores,Memory (GB),Price",
  pick(32, 64),
  pick(512, 1024),
  count(9, 40).map((k) => `$${k}000`),
);

/** Without a title, each front end names a scenario after its source. */
const toText = (scenario: object, title = "shop") => JSON.stringify({ title, ...scenario });
const toFile = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) });

/** Names each table by its kind. */
const nameFiles = (texts: Record<string, string>) =>
  Object.fromEntries(Object.entries(texts).map(([kind, text]) => [`${kind}.csv`, text]));

/** Converts the values of these fields to the overrides of their flags. */
const toOverrides = (form: Record<string, string>, ...others: string[]) =>
  Object.fromEntries(
    Object.entries(form).flatMap(([flag, text]) =>
      text && !others.includes(flag) ? [[findFieldOfFlag(flag), text]] : [],
    ),
  );

const parseInventory = (text: string) => library.parseCapacityFile(toFile("subject.csv", text));
const parseQuotes = (text?: string) => text && library.parseQuotesFile(toFile("quotes.csv", text));

const define = <Input>(inputs: fc.Arbitrary<Input>, ask: (input: Input) => Answers | Promise<Answers>) => ({
  inputs,
  ask,
});

export const QUESTIONS = {
  "run a cluster": define(
    cluster.map((one) => toText(one)),
    (text) => ({
      page: computeDisplayedMetrics(text).printed.answer,
      library: library.simulate(text, {}, { varyDefaults: true }),
    }),
  ),

  "run a stack": define(
    stack.map((one) => toText(one)),
    (text) => ({
      page: computeDisplayedMetrics(text).printed.answer,
      library: library.stack(text),
    }),
  ),

  "compare clusters": define(
    fc.tuple(cluster, cluster, some({ availability, "downtime-cost": downtimeCost })),
    async ([a, b, form]) => {
      const texts = [toText(a, "a"), toText(b, "b")];
      return {
        page: await askPage("designs", form, {}, listDesigns(...texts)),
        library: library.compare(texts, toOverrides(form)),
      };
    },
  ),

  "compare a stack": define(fc.tuple(stack, fc.oneof(stack, cluster)), async ([a, b]) => {
    const texts = [toText(a, "a"), toText(b, "b")];
    return { page: await askPage("designs", {}, {}, listDesigns(...texts)), library: library.compareStacks(texts) };
  }),

  "compare architectures": define(
    merge(
      { arch: fc.shuffledSubarray(ARCHITECTURES, { minLength: 2, maxLength: 3 }).map(String) },
      { services: count(1, 4).map(String), mtbf, rto, "downtime-cost": downtimeCost },
    ),
    async (form) => ({ page: await askPage("architectures", form) }),
  ),

  "plan a cluster": define(
    merge(
      { rto },
      {
        rpo: pick("15m", "26h"),
        "downtime-cost": downtimeCost,
        survive: pick("", "site"),
        budget: pick("$15k/y", "$90k/y"),
      },
    ),
    (form) => {
      const needs = toText({ needs: {} });
      const text = fillView("service", form, needs);
      return {
        page: { ...answerService(text), source: planService(text) },
        library: library.plan(needs, toOverrides(form)),
      };
    },
  ),

  "plan a stack": define(fc.tuple(services, rto, count(50, 900)), ([services, rto, megabytes]) => {
    const text = toText({ stack: { services }, needs: { sites: { max: 2 } } });
    const rate = `${megabytes}MB/s`;
    return {
      command: ["plan", "shop.yaml", "--rto", rto, "--restore-rate", rate],
      files: { "shop.yaml": text },
      library: library.planStack(text, { "objectives.rto": rto, "needs.data.restoreRate": rate }),
    };
  }),

  "plan applications": define(fc.tuple(downtimeCost, rto, pick("", "$9k/y")), async ([cost, rto, budget]) => {
    const files = { "bia.csv": `Application,Cost per hour,RTO,Depends on\nERP,${cost},${rto},\nShop,$900/h,,ERP\n` };
    return { page: await askPage("applications", { budget }, files), files };
  }),

  "plan a site": define(
    fc.tuple(
      merge({ subject: vms }, { quotes }),
      rto,
      some({ "restore-rate": pick("100MB/s", "1GB/s"), link: pick("1Gbit/s") }),
    ),
    async ([texts, rto, form]) => {
      const files = nameFiles({ ...texts, tiers: `Tier,Match,RTO,RPO\nCore,item-0,${rto},15m\nOther,*,4d,48h\n` });
      const page = await askPage("site", form, files);
      const tiers = await library.parseTiersFile(toFile("tiers.csv", files["tiers.csv"]));
      const options = { tiers, quotes: await parseQuotes(texts.quotes), link: form.link };
      return {
        page,
        files,
        library: library.planSiteRecovery(await parseInventory(texts.subject), toOverrides(form, "link"), options),
      };
    },
  ),

  "size a load": define(
    merge(
      { demand: count(500, 4000).map((n) => `${n}/s`), "capacity-per-node": pick("900/s"), horizon: pick("2y", "3y") },
      { availability, growth, zones: pick("", "3"), price: pick("$7000") },
    ),
    async (form) => {
      const options = { zones: Number(form.zones) || undefined, host: form.price && `price=${form.price}` };
      return {
        page: await askPage("load", form, {}, "title: shop\n"),
        library: library.capacity(toText({ needs: {} }), toOverrides(form, "zones", "price"), options),
      };
    },
  ),

  "size a history": define(fc.array(count(500, 3000), { minLength: 3, maxLength: 9 }), async (rates) => {
    const files = { "load.csv": ["day,rps", ...rates.map((rate, i) => `2026-01-0${i + 1},${rate}`)].join("\n") };
    return { page: await askPage("load", { "capacity-per-node": "900/s" }, files), files };
  }),

  "size a pool": define(fc.tuple(count(4, 20), availability, growth), ([count, availability, growth]) => {
    const pools = { rack: { hosts: 4, cores: 32 } };
    const text = toText({
      stack: { pools, services: { vm: { pool: "rack", cores: 4, count } } },
      objectives: { availability },
    });
    return {
      command: ["capacity", "shop.yaml", "--growth", growth],
      files: { "shop.yaml": text },
      library: library.capacity(text, {}, { growth }),
    };
  }),

  "size an inventory": define(
    fc.tuple(
      vms,
      quotes,
      some({ growth, overcommit: pick("2", "5") }),
      some({ availability, "downtime-cost": downtimeCost }),
    ),
    async ([subject, quotes, options, targets]) => {
      const files = nameFiles({ subject, quotes });
      const overrides = toOverrides(targets);
      return {
        page: await askPage("inventory", { ...options, ...targets }, files),
        files,
        library: library.planPurchase(await parseInventory(subject), overrides, {
          ...options,
          quotes: await parseQuotes(quotes),
        }),
      };
    },
  ),
};
