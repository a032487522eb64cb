import fc from "fast-check";
import { expect, it } from "vitest";
import { exponential } from "../../../src/kernel/distributions/exponential.js";
import type { Law } from "../../../src/kernel/distributions/law.js";
import { Crowds } from "../../../src/solvers/rareEvent/crowds.js";

const CLOCKS = 30;
const LAWS: readonly Law[] = [1, 2, 2].map((mean) => exponential({ mean }));

/** A reference implementation: clocks with their distribution and speed, searched linearly. */
class Obvious {
  readonly all = new Map<number, { law: Law; speed: number }>();

  alike(clock: number): number[] {
    const { law, speed } = this.all.get(clock)!;
    return [...this.all].filter(([, other]) => other.law === law && other.speed === speed).map(([other]) => other);
  }
}

/** Lists a group's members by picking at the midpoint of each member's share. */
const membersOf = (crowds: Crowds, crowd: number): number[] => {
  const count = crowds.counts[crowd]!;
  return Array.from({ length: count }, (_, i) => crowds.pick(crowd, (i + 0.5) / count));
};

const inOrder = (clocks: readonly number[]) => [...clocks].sort((a, b) => a - b);

const step = fc.record({
  clock: fc.nat(CLOCKS - 1),
  law: fc.nat(LAWS.length - 1),
  speed: fc.constantFrom(1, 0.5),
  copies: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
});

it("groups hold exactly the identical clocks, each equally likely to be picked, after any joins, leaves and copies", () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 200 }), (steps) => {
      let crowds = new Crowds(CLOCKS);
      let spare = new Crowds(CLOCKS);
      const obvious = new Obvious();
      for (const { clock, law, speed, copies } of steps) {
        if (obvious.all.delete(clock)) crowds.leave(clock);
        else {
          crowds.join(clock, LAWS[law]!, speed);
          obvious.all.set(clock, { law: LAWS[law]!, speed });
        }
        if (copies) {
          spare.copy(crowds);
          [crowds, spare] = [spare, crowds];
        }
        expect(crowds.counts.reduce((sum, count) => sum + count, 0)).toBe(obvious.all.size);
      }
      for (const [clock, { law, speed }] of obvious.all) {
        const crowd = crowds.of[clock]!;
        expect([crowds.laws[crowd], crowds.speeds[crowd]]).toEqual([law, speed]);
        expect(inOrder(membersOf(crowds, crowd))).toEqual(inOrder(obvious.alike(clock)));
      }
    }),
  );
});
