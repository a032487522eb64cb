import { expect, it } from "vitest";
import { parseScenario } from "../../src/scenario/parseScenario.js";
import { shippedCatalog } from "./fixtures.js";

it.each([
  ["{}", { nodes: "32" }, 256],
  ["{}", {}, 128],
  ["{}", { nodes: "32", "service.spares": "2" }, 240],
  ["{}", { nodes: "32", host: "gpus=4" }, 128],
  ["{}", { gpus: "64" }, 64],
  ["{}", { nodes: "32", host: "cores=8,gpus=0" }, undefined],
  ["nodes: 32", {}, undefined],
])("the architecture training, named for %s with %j, has %s GPUs", (text, flags, gpus) => {
  const parsed = parseScenario(text, "job", shippedCatalog, { architecture: "training", ...flags });
  expect("problems" in parsed ? parsed.problems : parsed.scenario.gpus).toBe(gpus);
});
