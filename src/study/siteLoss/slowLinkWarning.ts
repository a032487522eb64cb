import { listSeparateSites } from "../../cluster/failureDomains/separateSites.js";
import { readStatedLinkSpeed } from "../../cluster/linkLoad.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { formatRoughDuration } from "../../input/units/duration.js";
import { describeSlowLink } from "../../objectives/siteLoss/judgeSiteLoss.js";
import { assessSiteLoss } from "./assessSiteLoss.js";
import { asksAboutSiteLoss, findWidestLostPlace, type SiteLossSubject } from "./planRecovery.js";

/** Warns if the copy at another site falls behind on the link that a scenario states. */
export function warnOfSlowLink(subject: SiteLossSubject): ScenarioWarning[] {
  const { scenario } = subject;
  const hasOtherSite = asksAboutSiteLoss(scenario) || listSeparateSites(scenario.spec.sites).length > 0;
  if (!hasOtherSite || readStatedLinkSpeed(scenario) === undefined) return [];
  const { slowLink } = assessSiteLoss(subject, findWidestLostPlace(scenario));
  if (!slowLink) return [];
  const effect = slowLink.delay === null ? "never catches up" : `falls ${formatRoughDuration(slowLink.delay)} behind`;
  const text = `${describeSlowLink(slowLink)}, so the copy ${effect}. Without --link, hasim sizes one`;
  return [{ code: "link-too-slow", text }];
}
