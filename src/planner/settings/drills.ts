import { architectureNamed } from "../../architectures/registry.js";
import { YEAR } from "../../input/units/time.js";
import { block, type Document } from "../document.js";
import { planPresets } from "./planPresets.js";
import { type Settable, type Setting, withHours } from "./setting.js";

/** Regular failover drills find some of the faults that would make a real failover fail. */
export const drills: Setting = {
  varies: "whether a takeover is practised, so that more of them work by themselves",
  costs: "`staffHour`: {settings.drill.hours} hours every {settings.drill.every}",
  helps: "downtime",
  on(to) {
    const presets = planPresets(to.asked);
    const left = 1 - presets.share("found by a drill", "settings.drill.finds");
    const changes = practised(to, (works) => 1 - (1 - works) * left);
    if (!changes) return undefined;
    const aYear = Math.max(1, Math.round(YEAR / presets.seconds("a drill every", "settings.drill.every")));
    const hours = aYear * presets.count("hours of a drill", "settings.drill.hours");
    return {
      words: aYear === 1 ? "a drill a year" : `${aYear} drills a year`,
      changes: { ...changes, ...withHours(to.document, hours) },
    };
  },
};

/** Returns the changes that raise the success rate of a cluster's failover, or of each step of a site failover. */
function practised({ candidate, document }: Settable, after: (works: number) => number): Document | undefined {
  const { secondSite, failsOver, placesPods } = architectureNamed(candidate.architecture)!;
  const { takeover, recovery } = candidate.scenario.spec;
  if (secondSite && recovery) {
    const written = block(document.recovery);
    if (written.tests !== undefined || recovery.steps.every(({ success, rush = 1 }) => success === 1 && rush === 1))
      return undefined;
    const steps = recovery.steps.map(({ name, success, rush }, i) => ({
      ...block((written.steps as readonly unknown[] | undefined)?.[i]),
      name,
      success: share(after(success)),
      ...(rush !== undefined && { rush: share(rush) }),
    }));
    return { recovery: { ...written, steps } };
  }
  if (!(failsOver || placesPods) || takeover.coverage === 1) return undefined;
  return { coverage: share(after(takeover.coverage)) };
}

/** Formats a fraction as a scenario value: `98.95%`. */
const share = (value: number): string => `${Number((100 * value).toPrecision(6))}%`;
