import { namesUnder } from "../../input/presets/presets.js";
import { block } from "../document.js";
import type { Setting } from "./setting.js";

/** Shortens a platform's timeouts to the values that its vendor or its operators recommend. */
export const timeouts: Setting = {
  varies: "timeouts and tolerations of the cluster software, down to what its makers name (`settings.platforms`)",
  costs: "nothing; a short silence is then taken for a loss sooner",
  helps: "downtime",
  on({ asked, candidate, document }) {
    const { platform } = candidate.scenario;
    if (!platform) return undefined;
    const { catalogue } = asked.question;
    const above = `settings.platforms.${platform.name}`;
    const shorter = namesUnder(catalogue, above).map((name) => [
      name,
      catalogue.presets.get(`${above}.${name}`)!.value,
    ]);
    const written = block(document.platform);
    const given = block(written.settings);
    if (shorter.length === 0 || shorter.every(([name]) => given[String(name)] !== undefined)) return undefined;
    return {
      words: `short timeouts of ${platform.name}`,
      changes: { platform: { ...written, settings: { ...Object.fromEntries(shorter), ...given } } },
    };
  },
};
