import fc from "fast-check";
import { expect, it } from "vitest";
import type { Distribution } from "../../../src/kernel/distributions/distribution.js";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import { MergedExponentialClocks } from "../../../src/solvers/rareEvent/mergedExponentialClocks.js";
import type { PathTimer } from "../../../src/solvers/rareEvent/pathTimer.js";

const CLOCKS = 30;
const DISTRIBUTIONS: readonly Distribution[] = [1, 2, 2].map((mean) => exponential({ mean }));

/** A reference implementation: clocks with their distribution and speed, searched linearly. */
class ReferenceGroups {
  readonly all = new Map<number, { law: Distribution; speed: number }>();

  alike(clock: number): number[] {
    const { law: distribution, speed } = this.all.get(clock)!;
    return [...this.all]
      .filter(([, other]) => other.law === distribution && other.speed === speed)
      .map(([other]) => other);
  }
}

/** Lists a group's members by picking at the midpoint of each member's share. */
const listMembers = (group: PathTimer): number[] =>
  Array.from({ length: group.count }, (_, i) => group.pickMember((i + 0.5) / group.count));

const inOrder = (clocks: readonly number[]) => [...clocks].sort((a, b) => a - b);

const step = fc.record({
  clock: fc.nat(CLOCKS - 1),
  law: fc.nat(DISTRIBUTIONS.length - 1),
  speed: fc.constantFrom(1, 0.5),
  copies: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
});

it("groups hold exactly the identical clocks, each equally likely to be picked, after any joins, leaves and copies", () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      let groups = new MergedExponentialClocks(CLOCKS);
      let spare = new MergedExponentialClocks(CLOCKS);
      const reference = new ReferenceGroups();
      for (const { clock, law: distribution, speed, copies } of steps) {
        if (reference.all.delete(clock)) groups.leave(clock, groups.findGroupOfClock(clock)!);
        else {
          groups.join(clock, DISTRIBUTIONS[distribution]!, speed);
          reference.all.set(clock, { law: DISTRIBUTIONS[distribution]!, speed });
        }
        if (copies) {
          spare.copy(groups);
          [groups, spare] = [spare, groups];
        }
        const occupied = new Set(Array.from({ length: CLOCKS }, (_, id) => groups.findGroupOfClock(id)));
        expect([...occupied].reduce((sum, group) => sum + (group?.count ?? 0), 0)).toBe(reference.all.size);
      }
      for (const [clock, { law: distribution, speed }] of reference.all) {
        const group = groups.findGroupOfClock(clock)!;
        expect([group.distribution, group.memberSpeed]).toEqual([distribution, speed]);
        expect(inOrder(listMembers(group))).toEqual(inOrder(reference.alike(clock)));
      }
    }),
  );
});
