import { expect, it } from "vitest";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { evaluateLongRun } from "../../scenario/evaluateScenario.js";

const serverInRoom = (roomRepair: string) => `
architecture: backup-and-restore
environment: none
node: {failures: {application: {mtbf: {exponential: 30d}, detection: immediate, mttr: 1s, recovery: in-place, crew: false}}}
detection: immediate
sites:
  - {name: room, kind: room, nodes: 1, destroys: true, detection: 10min, mtbf: {exponential: 19y}, mttr: {exponential: ${roomRepair}y}}
  - {name: cellar, kind: room, nodes: 0, fails: false}
backup: {every: 24h, takes: 3h, in: cellar, declare: 1h, provision: 2h, restore: 4h}
`;

it.each([0.1, 1])("a rebuilt server restarts without waiting the %s years that its old room is gone", (years) => {
  // One restart of a second every 30 days, and one detection and rebuild in each cycle of the room.
  const expected = 1 / (30 * DAY) + (10 * MINUTE + 7 * HOUR) / ((19 + years) * YEAR);
  const exact = evaluateLongRun(serverInRoom(String(years)), { method: "exact" });
  expect(exact.unavailability.mean! / expected).toBeCloseTo(1, 3);

  const { low, high } = evaluateLongRun(serverInRoom(String(years)), {
    method: "crude",
    replications: 400,
  }).unavailability;
  expect(Math.abs((low + high) / 2 - expected)).toBeLessThan(high - low);
});
