// The verdicts and warnings that all commands show in the same way.

import type { ObjectiveRow, ObjectiveVerdict } from "../../objectives/objectiveResultSchemas.js";
import { type Block, muted, paragraph, type Section, type Span, table, verdictMark, warning } from "./document.js";
import { formatTargetLabel, formatTargetName } from "./labels.js";

/** Names a target at the start of a line, after its service if it has one: "Availability", "erp: availability". */
export const formatServiceTargetLabel = (name: string, service: string | undefined): string =>
  service === undefined ? formatTargetLabel(name) : `${service}: ${formatTargetName(name)}`;

/** Names a target for the class `region` or `zone` after the place that is lost, such as the site. */
export const nameByLostPlace = ({
  name,
  lostPlace,
}: {
  readonly name: string;
  readonly lostPlace?: string | undefined;
}): string => (lostPlace ? name.replace(/ (zone|region)$/, ` ${lostPlace}`) : name);

/** Returns ✓, ✗ or ? for the verdict of a target. */
export const markVerdict = (verdict: ObjectiveVerdict): Span =>
  verdictMark(verdict === "inconclusive" ? null : verdict === "met");

/** Builds one row per target, such as "✓ RTO 1m", "met in 96% of node failures", "target 90%". */
export const buildTargetTable = (objectives: readonly (ObjectiveRow & { readonly service?: string })[]): Block =>
  table(
    objectives.map(({ name, asked, got, limit, share, verdict, service, lostPlace }) => [
      [
        markVerdict(verdict),
        ` ${formatServiceTargetLabel(nameByLostPlace({ name, lostPlace }), service)}${limit ? ` ${limit}` : ""}`,
      ],
      got,
      limit && !share ? "" : muted(`target ${share ?? asked}`),
    ]),
  );

/** Builds one paragraph per warning, with its code. It belongs after the verdict. */
export const buildWarningsSection = (warnings: readonly { code: string; text: string }[]): Section =>
  warnings.map(({ code, text }) => paragraph([warning("Warning:"), ` ${text} `, muted(`[${code}]`)], { hang: 2 }));
