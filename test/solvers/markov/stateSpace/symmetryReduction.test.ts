import fc from "fast-check";
import { expect, it } from "vitest";
import type { Model } from "../../../../src/kernel/stochasticModel.js";
import { createWorldStateLayout, getStateFieldView } from "../../../../src/kernel/worldStateLayout.js";
import { StateCanonicalizer } from "../../../../src/solvers/markov/stateSpace/symmetryReduction.js";

/** Three nodes that can queue, with two components each, and two slots that can be on a node. */
const NODES = [0, 1, 2];
const layout = createWorldStateLayout([
  { name: "whole", size: 1, fields: { busy: "value", tickets: "label" } },
  { name: "node", size: 3, fields: { role: "value", turn: "rank", name: "label" } },
  { name: "part", size: 6, within: "node", parent: [0, 0, 1, 1, 2, 2], fields: { failed: "value" } },
  { name: "slot", size: 2, fields: { on: { link: "node" } } },
]);
const activities = [
  { name: "fail", group: 2 },
  { name: "repair", group: 1 },
];
const model = { layout, activities } as unknown as Model;

const bit = fc.nat(1);
const each = <T>(one: fc.Arbitrary<T>, count: number) => fc.array(one, { minLength: count, maxLength: count });
const state = fc.record({
  busy: bit,
  role: each(bit, 3),
  turn: fc.constantFrom([0, 0, 0], [0, 4, 0], [7, 0, 2], [1, 0, 3], [5, 6, 2]),
  name: each(fc.nat(9), 3),
  failed: each(bit, 6),
  on: fc.constantFrom([-1, -1], [0, -1], [-1, 2], [2, 1], [1, 2]),
  failing: each(fc.constantFrom(-1, 0), 6),
  repairing: each(fc.constantFrom(-1, -1, 1), 3),
});
type State = typeof state extends fc.Arbitrary<infer S> ? S : never;

function stateId(canonicalizer: StateCanonicalizer, { busy, failing, repairing, ...fields }: State): number {
  const cells = new Int32Array(layout.size);
  getStateFieldView(layout, cells, "whole", "busy")[0] = busy;
  for (const name of ["role", "turn", "name"] as const)
    getStateFieldView(layout, cells, "node", name).set(fields[name]);
  getStateFieldView(layout, cells, "part", "failed").set(fields.failed);
  getStateFieldView(layout, cells, "slot", "on").set(fields.on);
  return canonicalizer.stateId(cells, Int32Array.from([...failing, ...repairing]));
}

/**
 * An independent canonical form: describes a state as sorted text that does not distinguish interchangeable members.
 */
function canonicalText({ busy, role, turn, failed, on, failing, repairing }: State): string {
  const node = (n: number) => {
    const parts = [2 * n, 2 * n + 1].map((p) => `${failed[p]}${failing[p]}`).sort();
    const rank = turn[n] > 0 ? turn.filter((ticket) => ticket > 0 && ticket <= turn[n]).length : 0;
    return `(${role[n]} ${rank} ${repairing[n]} ${parts})`;
  };
  const free = NODES.filter((n) => !on.includes(n)).map(node);
  return `${busy} ${free.sort()} | ${on.map((n) => (n < 0 ? "none" : node(n))).sort()}`;
}

it("successive states get the same id exactly when they differ only by a permutation of members", () => {
  fc.assert(
    fc.property(fc.array(state, { minLength: 2, maxLength: 40 }), fc.infiniteStream(fc.nat(7)), (states, picks) => {
      const canonicalizer = new StateCanonicalizer(model, Int32Array.from([0, 6]));
      const numbers = new Map<string, number>();
      let now = states[0];
      for (const other of states) {
        // Occasionally everything changes, but mostly one or two things, as in a transition of a chain.
        const keys = Object.keys(other) as (keyof State)[];
        const key = keys[picks.next().value as number];
        now = picks.next().value === 0 ? other : { ...now, [key]: other[key] };
        const number = stateId(canonicalizer, now);
        const text = canonicalText(now);
        expect(number).toBe(numbers.get(text) ?? numbers.size);
        numbers.set(text, number);
      }
    }),
    { numRuns: 300 },
  );
});
