import { FACILITY_DOMAIN_KINDS } from "../../cluster/failureDomains/failureDomainSpec.js";
import type { ScenarioWarning } from "../../cluster/scenarioSection.js";
import { isPlacePrepared } from "../../cluster/siteRecovery/recoveryStrategy.js";
import { flag, type Message, say, toTypedText } from "../../input/format/messages/message.js";
import { flattenAndDropFalsy } from "../../input/format/wordingHelpers.js";
import { formatPlatformName } from "../../platforms/productNames.js";
import { readBlock } from "../../scenario/scenarioFields.js";
import type { ParsedPlanRequest } from "./planRequest.js";

/** The code of the warning that two inputs of a plan contradict each other. */
const CONFLICT_CODE = "conflicting-inputs";

/** Warns of the inputs that contradict each other, and says which one the plan follows. A contradiction without a winner is an error. */
export function warnOfConflictingInputs({ needs, base, document }: ParsedPlanRequest): ScenarioWarning[] {
  const { max, third } = needs.sites ?? {};
  const { platforms } = needs.constraints ?? {};
  const { recovery } = base.siteLoss;
  const oneSite = flag("--max-sites", 1);
  const described = document.sites ?? [];
  const places = described.map(({ kind = "site" }) => kind).filter((kind) => FACILITY_DOMAIN_KINDS.includes(kind));
  const statedRecovery =
    document.recovery?.strategy === undefined
      ? flag("--recovery-place", recovery.place)
      : flag("--recovery-strategy", recovery.strategy);
  const conflicts = flattenAndDropFalsy<Message>(
    max === 1 &&
      isPlacePrepared(recovery) &&
      say`${statedRecovery} needs a second place, which ${oneSite} rules out; the recovery wins`,
    max === 1 &&
      places.length > 1 &&
      say`${places.length} ${places[0]}s are stated, but ${oneSite} allows one; the limit wins`,
    third === false &&
      readBlock(document.quorum).witness !== undefined &&
      say`${flag("--witness")} states a witness, but ${flag("--third-site", "false")} leaves no site for one; the witness wins`,
    base.platform &&
      platforms?.includes(base.platform.name) === false &&
      say`the platform is ${formatPlatformName(base.platform.name)}, which ${flag("--platforms")} does not list; the list wins`,
  );
  return conflicts.map((conflict) => ({ code: CONFLICT_CODE, ...toTypedText(conflict) }));
}
