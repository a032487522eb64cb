import type { Model } from "../../../kernel/stochasticModel.js";
import type { WorldState, WorldStateLayout } from "../../../kernel/worldStateLayout.js";

type RequiredMembers = "layout" | "activities" | "begin" | "fire" | "measure";

/**
 * Completes the model of one incident: it has a single service and does not attribute downtime to causes.
 * By default it has no choices, only the two standard reward variables, and the state that `createIncidentModelState`
 * returns.
 */
export function createIncidentModel<W extends WorldState>(
  members: Pick<Model<W>, RequiredMembers> & Partial<Model<W>>,
): Model<W> {
  return {
    choices: [],
    levels: ["down", "serviceDown"],
    services: { count: 1, marked: false },
    causes: [],
    newWorld: (cells) => createIncidentModelState(members.layout, cells),
    attribute() {},
    ...members,
  };
}

/**
 * Creates a model state with a view of each field of `layout`, under the field's name.
 * The names must be unique across groups, and must be the properties that `W` declares.
 */
export function createIncidentModelState<W extends WorldState>(
  layout: WorldStateLayout,
  cells: Int32Array = new Int32Array(layout.size),
): W {
  const views: [string, Int32Array][] = [["cells", cells]];
  for (const { fields, size } of layout.groups)
    for (const { name, at } of fields) views.push([name, cells.subarray(at, at + size)]);
  return Object.fromEntries(views) as unknown as W;
}
