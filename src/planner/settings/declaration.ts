import { lawOf } from "../../input/distributions/law.js";
import { formatDuration } from "../../input/units/duration.js";
import { timesIn } from "../../objectives/byClass.js";
import { block } from "../document.js";
import { planPresets } from "./planPresets.js";
import { type Setting, withHours } from "./setting.js";

/**
 * A written rule lets the on-call operator declare a site lost, or a server in need of a rebuild, without escalating.
 */
export const declaration: Setting = {
  varies: "how soon a person decides that another site takes over, or that a server is rebuilt",
  costs: "`staffHour`: {settings.declaration.hours} hours a year",
  helps: "downtime",
  on({ asked, terms, candidate, document }) {
    const { recovery, backup } = candidate.scenario.spec;
    // Deciding sooner does not help if the restore alone exceeds the RTO.
    const soonest = Math.min(...timesIn(terms.objectives.rto).map(({ seconds }) => seconds));
    if (!recovery && backup.restore.mean > soonest) return undefined;
    const section = recovery ? "recovery" : candidate.design.recoveryPoint === "backup" ? "backup" : undefined;
    if (!section || recovery?.automatic) return undefined;
    const presets = planPresets(asked);
    const declare = presets.law("declared after", "settings.declaration.takes");
    const soon = lawOf(declare).mean;
    if (soon >= (recovery ?? backup).declare.mean) return undefined;
    const hours = presets.count("hours for the rule", "settings.declaration.hours");
    return {
      words: `declared within ${formatDuration(soon)} by a written rule`,
      changes: {
        [section]: { ...block(document[section]), declare: presets.nature("settings.declaration.takes") },
        ...withHours(document, hours),
      },
    };
  },
};
