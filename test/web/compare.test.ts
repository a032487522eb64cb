// @module-tag deep

import { expect, it } from "vitest";
import { answerComparison } from "../../src/web/engine/jobs/compare.js";
import { runHasim } from "../cli/runCli.js";
import { sampleCases } from "../sampling.js";
import { fillView } from "./askPage.js";

/** Removes what a live answer leaves to the downloads. */
const omitDetails = (result: unknown) =>
  JSON.parse(
    JSON.stringify(result, (key, value) =>
      /^(total95|shortfall95|costOrder|failoverTime)$/.test(key) ? undefined : value,
    ),
  );

const FREQUENT = { mtbf: "20d" };
const CHANGES = [
  { "downtime-cost": "$90k/h", availability: "99.99%" },
  { rto: "1m", "downtime-cost": "€500/h", exchange: "€0.9" },
  { "failover-time": "5m", availability: "99%" },
];

it.each(
  sampleCases(2, [
    { arch: "n+1,active-passive", services: "3", ...FREQUENT },
    { arch: "single,multi-site", scope: "infrastructure", ...FREQUENT },
  ]),
)("answers every change to $arch as the command does, whatever was asked before", async (designs) => {
  for (const change of CHANGES) {
    const text = fillView("architectures", { safeguards: "", ...designs, ...change });
    const { source, command } = answerComparison(text, "architectures", "charts");
    const { results, purchases, differences } = JSON.parse(
      (await runHasim([...command, "--json"], { "question.yaml": text })).stdout,
    );
    const pick = ({ downtimePerYear, cost, objectives, rto, assessment }) => ({
      downtimePerYear,
      cost,
      objectives,
      rto,
      assessment,
    });
    expect(
      omitDetails([source.result.results.map(pick), source.result.purchases, source.result.differences]),
      text,
    ).toEqual(omitDetails([results.map(pick), purchases, differences]));
  }
});
