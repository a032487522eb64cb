import type { Kind, Model } from "../../kernel/model.js";
import { StreamNames } from "../../kernel/random/streams.js";

/**
 * Assigns an id to each activity of each member, and then to each choice. The id is also the index of its random
 * stream.
 */
export class Numbering {
  readonly activities: number;
  /** The first id of each kind of activity, and of each kind of choice. */
  readonly firstOf: Int32Array;
  readonly firstChoice: Int32Array;
  /** The kind and the subject of each activity. */
  readonly kindOf: Int32Array;
  readonly subjectOf: Int32Array;
  readonly streams: StreamNames;
  private readonly kinds: readonly Kind[];
  private readonly positions: readonly (readonly string[])[];

  constructor(model: Model) {
    const kinds = kindsOf(model);
    const positions = positionsOf(model);
    const first = new Int32Array(kinds.length + 1);
    for (const [k, { group }] of kinds.entries()) first[k + 1] = first[k]! + positions[group]!.length;
    const { length } = model.activities;
    this.activities = first[length]!;
    this.firstOf = first.slice(0, length);
    this.firstChoice = first.slice(length);
    this.kindOf = new Int32Array(this.activities);
    this.subjectOf = new Int32Array(this.activities);
    for (let k = 0; k < length; k++) {
      this.kindOf.fill(k, first[k], first[k + 1]);
      for (let id = first[k]!; id < first[k + 1]!; id++) this.subjectOf[id] = id - first[k]!;
    }
    const purpose = (k: number) => (k < length ? kinds[k]!.name : `choice/${kinds[k]!.name}`);
    this.streams = new StreamNames(
      kinds.flatMap(({ group }, k) => positions[group]!.map((position) => `${position}/${purpose(k)}`)),
    );
    this.kinds = kinds;
    this.positions = positions;
  }

  /** Returns whether a model has the same activities and choices, regardless of their distributions. */
  fits(model: Model): boolean {
    const kinds = kindsOf(model);
    const positions = positionsOf(model);
    return (
      this.firstOf.length === model.activities.length &&
      isSame(kinds, this.kinds, (one, other) => one.name === other.name && one.group === other.group) &&
      isSame(positions, this.positions, (some, others) => isSame(some, others, (one, other) => one === other))
    );
  }
}

const kindsOf = ({ activities, choices }: Model): readonly Kind[] => [...activities, ...choices];
const positionsOf = ({ layout }: Model) => layout.groups.map(({ positions }) => positions);

function isSame<T>(some: readonly T[], others: readonly T[], equal: (one: T, other: T) => boolean): boolean {
  return some === others || (some.length === others.length && some.every((one, i) => equal(one, others[i]!)));
}

let last: Numbering | null = null;

/**
 * Returns the numbering of a model. The previous model's is reused if it matches: variants of a scenario share it, and
 * naming thousands of streams is slow.
 */
export function numberingOf(model: Model): Numbering {
  if (!last?.fits(model)) last = new Numbering(model);
  return last;
}
