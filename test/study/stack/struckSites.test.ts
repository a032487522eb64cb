import { describe, expect, it } from "vitest";
import { DOWN } from "../../../src/kernel/model.js";
import { masterKey } from "../../../src/kernel/random/streams.js";
import { exactFigures } from "../../../src/metrics/exact.js";
import { Aftermath, rateOf } from "../../../src/solvers/rareEvent/aftermath.js";
import { DEFAULT_ASK } from "../../../src/study/method/ask.js";
import { forgottenAfter } from "../../../src/study/stack/longRun.js";
import { modelOf } from "../../../src/study/stack/stackQuestion.js";
import { besideStrikes } from "../../../src/study/stack/struckSites.js";
import { stackIn } from "./ask.js";

const HOUR = 3600;
const zone = (name: string, life: string) =>
  `{name: ${name}, kind: zone, life: {exponential: ${life}}, repair: {exponential: 10h}, detection: immediate, restart: immediate}`;

/** Two services on servers with the given lifetime, in zones that take both down at once. */
const inZones = (zones: readonly string[], server: string, service: string, more = "") =>
  stackIn(`
node: {failures: {hardware: {life: {exponential: ${server}}, repair: {exponential: 5h}}}}
crews: unlimited
detection: immediate
takeover: {exponential: 6min}
coverage: 100%
horizon: 1y
stack:
  sites: [${zones.map((name) => zone(name, "4000h")).join(", ")}]
  services:
    all: {dependsOn: [x, y]}
    x: {${service}, nodes: ${zones.length}, in: [${zones}]}
    y: {${service}, nodes: ${zones.length}, in: [${zones}]}${more}`);

const mean = (values: readonly number[]) => values.reduce((sum, x) => sum + x, 0) / values.length;

describe("episodes after site failures", () => {
  it("give the tiny probability that two of three zones are down at once: 3q²(1 − q) + q³", {
    tags: "deep",
  }, () => {
    const question = inZones(["a", "b", "c"], "100000000h", "architecture: active-active, service: {need: 2}");
    const model = modelOf(question);
    const strikes = model.sharedClocks.map(({ activity, subject }) => ({ activity, subject, life: 4000 * HOUR }));
    const span = { forget: forgottenAfter(question), outage: 10 * HOUR };
    const aftermath = new Aftermath(model, masterKey("two zones"), strikes, span);
    const copies = Array.from({ length: 4000 }, (_, number) => {
      const { seconds, levels } = aftermath.followed(number);
      return { seconds, down: levels[DOWN]! };
    });
    const cycle = 1 / rateOf(strikes) + mean(copies.map(({ seconds }) => seconds));
    const down = copies.map((copy) => copy.down);
    const error = Math.sqrt(mean(down.map((x) => (x - mean(down)) ** 2)) / down.length);
    const q = 10 / 4010;
    expect(error / mean(down)).toBeLessThan(0.12);
    expect(Math.abs(mean(down) - cycle * (3 * q * q * (1 - q) + q ** 3))).toBeLessThan(3.5 * error);
  });

  it("do not depend on which episodes were sampled before", () => {
    const question = inZones(["a", "b"], "1000h", "architecture: active-passive");
    const model = modelOf(question);
    const strikes = model.sharedClocks.map(({ activity, subject }) => ({ activity, subject, life: 4000 * HOUR }));
    const span = { forget: forgottenAfter(question), outage: 10 * HOUR };
    const [one, other] = [0, 1].map(() => new Aftermath(model, masterKey("any order"), strikes, span));
    const inOrder = Array.from({ length: 30 }, (_, number) => one.followed(number));
    for (const number of [17, 29, 3, 3, 0, 4]) expect(other.followed(number)).toEqual(inOrder[number]);
  });

  it("combined with the baseline agree with the chain of the whole stack", () => {
    const question = inZones(["a", "b"], "1000h", "architecture: active-passive");
    const exact = exactFigures(modelOf(question), 0, { insight: false });
    const { longRun, alone } = besideStrikes(question, { ...DEFAULT_ASK, precision: 0.1, level: 0.999 })!;
    const covers = (found: { low: number; high: number; mean: number | null }, expected: number) => {
      expect(found.low).toBeLessThan(expected);
      expect(found.high).toBeGreaterThan(expected);
      expect((found.high - found.low) / expected).toBeLessThan(0.6);
    };
    covers(longRun.unavailability, exact.unavailability.mean!);
    covers(longRun.outagesPerYear, exact.outagesPerYear.mean!);
    covers(longRun.figures["service:0"]!, exact.figures["service:0"]!.mean!);
    covers(alone[1]!.figures.unavailability, exact.figures["own:1"]!.mean!);
  });

  it("leave an external service unchanged if it depends on nothing in these sites", () => {
    const question = inZones(
      ["a", "b"],
      "1000h",
      "architecture: active-passive, dependsOn: [{name: mail, hard: false}]",
      "\n    mail: {availability: 99.5%, outage: 2h}",
    );
    const { longRun, alone } = besideStrikes(question, { ...DEFAULT_ASK, precision: 0.5 })!;
    const mail = question.stack.members.findIndex(({ name }) => name === "mail");
    expect(longRun.figures[`service:${mail}`]!.mean).toBeCloseTo(0.005, 15);
    expect(alone[mail]!.figures.outagesPerYear.mean).toBeCloseTo((0.005 * 8766) / 2, 9);
  });
});
