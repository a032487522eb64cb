// @module-tag deep
// @module-tag rotating
import { describe, expect, test } from "vitest";
import { plan } from "../../../src/api/libraryCommands.js";
import { checkQuestion, RECOVERY_QUESTIONS, sampleQuestions } from "./ordinaryQuestions.js";

// `npm run bench -- questions` checks the whole grid.
const questions = [...sampleQuestions(100, "ordinary"), ...sampleQuestions(12, "ordinary", RECOVERY_QUESTIONS)];

test.each(questions)("the advice is sound for %j", (question) => {
  expect(checkQuestion(question).violations).toEqual([]);
});

describe("an ordinary question gets an answer", () => {
  const getSites = ({ recommendation }) => recommendation.scenario.sites ?? [];

  test("with a second site allowed, whose loss the plan says that it covers", () => {
    const objectives = { rto: "4h", rpo: "15min", availability: "99.9%" };
    const result = plan({ needs: { objectives, sites: { max: 2 } } });
    expect(result.hazards.join()).toContain("cover the loss of a site");
    const chosen = result.candidates.find(({ id }) => id === result.recommendation.candidate.id);
    expect(result.candidates.filter(({ unclear, total }) => unclear && total.mean < chosen.total.mean)).toEqual([]);
    expect(result.recommendation.disasterRecovery).toMatchObject({ strategy: "pilot-light", isRequired: true });
  });

  test("or a relaxation, if no design meets the targets for a region", () => {
    const { obstacle } = plan({ needs: { objectives: { rto: { region: "60s" }, rpo: { region: "0s" } } } });

    expect(obstacle.relaxations).toMatchObject([
      { objective: "rto", to: expect.stringContaining("2-sites-synchronous") },
    ]);
  });

  test.each([
    ["99.9%", []],
    ["99.99%", ["zone", "zone"]],
    ["99.999%", ["region", "region"]],
  ])("at cloud prices, where %s takes %j", (availability, kinds) => {
    const result = plan({ prices: "cloud", needs: { objectives: { availability } } });
    expect(
      getSites(result)
        .map(({ kind }) => kind)
        .slice(0, 2),
    ).toEqual(kinds);
  });
});
