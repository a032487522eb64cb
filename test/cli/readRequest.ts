import { expect } from "vitest";
import { type CommandName, loadCommand } from "../../src/cli/commandRegistry.js";
import { readPlanRequest } from "../../src/cli/commands/planning/planInputs.js";
import { forgetImportedScenarios, substituteScenarioForFile } from "../../src/cli/inputFiles.js";
import { readFlags } from "../../src/cli/runCommand.js";
import { NO_TABLES } from "../../src/jobs/question/questionTables.js";
import { parsePlanRequest } from "../../src/planner/request/planRequest.js";

/**
 * Parses a command line of `run`, `solve` or `plan` as the command does, and computes nothing. It returns plain data:
 * the scenario, and the options of the method or the requirements of the plan.
 * @param scenario the content of `s.yaml`.
 */
export async function readRequest(line: string, scenario?: object) {
  const argv = line.split(" ");
  const name = argv[0] as CommandName;
  const command = await loadCommand(name);
  forgetImportedScenarios();
  if (scenario) substituteScenarioForFile("s.yaml", JSON.stringify(scenario));
  const { flags, problems } = await readFlags(name, command, argv);
  expect(problems).toEqual([]);
  if (name === "plan") {
    const parsed = parsePlanRequest(readPlanRequest(flags, false));
    expect(parsed).not.toHaveProperty("problems");
    return toData({ scenario: parsed.base, needs: parsed.needs, sites: parsed.document.sites });
  }
  const [request, options] = await command.parseCommandInputs(flags, NO_TABLES);
  return toData({ scenario: request.subject.scenario, options });
}

/** Drops the functions, which are never equal. */
const toData = (value: object) => JSON.parse(JSON.stringify(value));
