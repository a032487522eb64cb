import type { Kind, Model } from "../../kernel/model.js";
import { type Layout, layOut, withGroup } from "../../kernel/world.js";

/** Where a service's model is located within the model of the stack. */
export interface Place {
  readonly model: Model;
  /** The index of the service. */
  readonly of: number;
  /** The index of its first cell (`at`), activity and choice in the stack's model. */
  readonly at: number;
  readonly firstActivity: number;
  readonly firstChoice: number;
  /** The index of its "degraded" reward, or −1 if it has none. */
  readonly degraded: number;
}

interface Joined {
  readonly layout: Layout;
  readonly activities: readonly Kind[];
  readonly choices: readonly Kind[];
  readonly places: readonly Place[];
}

/**
 * Concatenates the layouts, activities and choices of several models under one root group, and appends one extra group.
 * Each model's random streams are prefixed with the index of its service.
 */
export function joined(models: readonly (Model | null)[], own: Parameters<typeof withGroup>[1]): Joined {
  const layout = { groups: [...layOut([{ name: "stack", size: 1, fields: {} }]).groups], size: 0 };
  const activities: Kind[] = [];
  const choices: Kind[] = [];
  const places: Place[] = [];
  for (const [of, model] of models.entries()) {
    if (!model) continue;
    const groups = layout.groups.length;
    const moved = (kind: Kind): Kind => ({ ...kind, group: kind.group + groups });
    const degraded = model.levels.indexOf("degraded");
    const firsts = { at: layout.size, firstActivity: activities.length, firstChoice: choices.length };
    places.push({ model, of, degraded, ...firsts });
    activities.push(...model.activities.map(moved));
    choices.push(...model.choices.map(moved));
    layout.groups.push(...behind(layout, model.layout, `${of}`));
    layout.size += model.layout.size;
  }
  return { layout: withGroup(layout, own), activities, choices, places };
}

/** Returns the groups of `second`, offset to follow those of `first` under the same root. */
function behind(first: Layout, second: Layout, name: string): Layout["groups"] {
  const before = first.groups.length;
  return second.groups.map((group) => ({
    ...group,
    within: group.within < 0 ? 0 : group.within + before,
    positions: group.positions.map((position) => `${name}/${position}`),
    fields: group.fields.map((field) => ({
      ...field,
      at: field.at + first.size,
      to: field.to < 0 ? field.to : field.to + before,
    })),
  }));
}
