import { RandomStreamNameHashes } from "../../kernel/random/namedStreams.js";
import type { ActivityOrChoiceKind, Model } from "../../kernel/stochasticModel.js";

/**
 * Assigns an id to each activity of each member, and then to each choice. The id is also the index of its random
 * stream.
 */
export class ActivityNumbering {
  readonly activities: number;
  /** The first id of each kind of activity, and of each kind of choice. */
  readonly firstOf: Int32Array;
  readonly firstChoice: Int32Array;
  /** The kind and the subject of each activity. */
  readonly kindOf: Int32Array;
  readonly subjectOf: Int32Array;
  readonly streams: RandomStreamNameHashes;
  private readonly kinds: readonly ActivityOrChoiceKind[];
  private readonly positions: readonly (readonly string[])[];

  constructor(model: Model) {
    const kinds = listKinds(model);
    const positions = listPositions(model);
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
    this.streams = new RandomStreamNameHashes(
      kinds.flatMap(({ group }, k) => positions[group]!.map((position) => `${position}/${purpose(k)}`)),
    );
    this.kinds = kinds;
    this.positions = positions;
  }

  /** Returns whether a model has the same activities and choices, regardless of their distributions. */
  matches(model: Model): boolean {
    const kinds = listKinds(model);
    const positions = listPositions(model);
    return (
      this.firstOf.length === model.activities.length &&
      arraysEqual(kinds, this.kinds, (item, other) => item.name === other.name && item.group === other.group) &&
      arraysEqual(positions, this.positions, (items, others) =>
        arraysEqual(items, others, (item, other) => item === other),
      )
    );
  }
}

const listKinds = ({ activities, choices }: Model): readonly ActivityOrChoiceKind[] => [...activities, ...choices];
const listPositions = ({ layout }: Model) => layout.groups.map(({ positions }) => positions);

function arraysEqual<T>(items: readonly T[], others: readonly T[], equal: (item: T, other: T) => boolean): boolean {
  return items === others || (items.length === others.length && items.every((item, i) => equal(item, others[i]!)));
}

let cached: ActivityNumbering | null = null;

/**
 * Returns the numbering of a model. The previous model's is reused if it matches: variants of a scenario share it, and
 * naming thousands of streams is slow.
 */
export function getActivityNumbering(model: Model): ActivityNumbering {
  if (!cached?.matches(model)) cached = new ActivityNumbering(model);
  return cached;
}
