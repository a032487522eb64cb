/**
 * The entire state of a model: one flat array of integers that can be copied, compared and stored. Its layout describes
 * the structure of the cells, so that a solver can recognize equivalent worlds without knowing what they mean.
 */
export interface WorldState {
  readonly cells: Int32Array;
}

/** Describes how the cells of a world are divided into groups, members and fields. */
export interface WorldStateLayout {
  readonly groups: readonly Group[];
  readonly size: number;
}

/** A set of similar members: nodes, their components, work slots. Group 0 is the whole system and has one member. */
interface Group {
  readonly name: string;
  readonly size: number;
  /** Index of the group that contains this one; −1 for group 0. */
  readonly within: number;
  /** For each member, the member of the containing group it belongs to. */
  readonly parent: Int32Array;
  /** The equivalence class of each member. Members of different classes are never interchangeable. */
  readonly classes: Int32Array;
  /**
   * The structural position of each member as a string. It names the member's random streams, so that they never depend
   * on labels.
   */
  readonly positions: readonly string[];
  readonly fields: readonly Field[];
}

/**
 * How a field counts when worlds are compared: `value`, as it is; `rank`, only by its order within the group (0 =
 * none); `label`, not at all (a name or derived data); `link`, as a reference to a member of another group (−1 = none),
 * whose record then belongs to this member.
 */
type FieldRole = "value" | "rank" | "label" | "link";

interface Field {
  readonly name: string;
  readonly role: FieldRole;
  /** Index of member 0's cell; member i is at `at + i`. */
  readonly at: number;
  /** Index of the group that a `link` points to. */
  readonly to: number;
}

/** Declares a group of similar members and their fields, before cells are assigned to them. */
export interface StateVariableGroupSpec {
  readonly name: string;
  readonly size: number;
  readonly within?: string;
  readonly parent?: ArrayLike<number>;
  readonly classes?: ArrayLike<number> | undefined;
  readonly positions?: readonly string[];
  readonly fields: Readonly<Record<string, FieldRole | { readonly link: string }>>;
}

/**
 * Lays out the fields of the groups in one array of cells. The first group is the whole system: it has one member and
 * no parent.
 */
export function createWorldStateLayout(specs: readonly StateVariableGroupSpec[]): WorldStateLayout {
  const findGroupIndex = (name: string): number => {
    const index = specs.findIndex((spec) => spec.name === name);
    if (index < 0) throw new RangeError(`unknown state group "${name}"`);
    return index;
  };
  let size = 0;
  const groups = specs.map((spec, index): Group => {
    const fields = Object.entries(spec.fields).map(([name, role]): Field => {
      const at = size;
      size += spec.size;
      return typeof role === "string"
        ? { name, role, at, to: -1 }
        : { name, role: "link", at, to: findGroupIndex(role.link) };
    });
    return {
      name: spec.name,
      size: spec.size,
      within: index === 0 ? -1 : findGroupIndex(spec.within ?? specs[0]!.name),
      parent: Int32Array.from(spec.parent ?? new Int32Array(spec.size)),
      classes: Int32Array.from(spec.classes ?? new Int32Array(spec.size)),
      positions: spec.positions ?? Array.from({ length: spec.size }, (_, member) => `${spec.name}/${member}`),
      fields,
    };
  });
  return { groups, size };
}

/** Returns a layout extended by one group, whose cells follow all existing ones. */
export function appendGroupToStateLayout(
  layout: WorldStateLayout,
  spec: Pick<StateVariableGroupSpec, "name" | "size" | "classes" | "fields">,
): WorldStateLayout {
  const { groups, size } = createWorldStateLayout([spec]);
  const fields = groups[0]!.fields.map((field) => ({ ...field, at: field.at + layout.size }));
  return { groups: [...layout.groups, { ...groups[0]!, within: 0, fields }], size: layout.size + size };
}

/** Returns a view of the cells of one field, one per member of its group. */
export function getStateFieldView(
  layout: WorldStateLayout,
  cells: Int32Array,
  group: string,
  field: string,
): Int32Array {
  const owner = layout.groups.find((g) => g.name === group);
  const entry = owner?.fields.find((f) => f.name === field);
  if (!owner || !entry) throw new RangeError(`unknown state field "${group}.${field}"`);
  return cells.subarray(entry.at, entry.at + owner.size);
}
