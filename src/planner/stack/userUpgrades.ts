import type { FieldPathSegment, Problem, ValidationFinding } from "../../input/diagnostics/inputProblem.js";
import { say } from "../../input/format/messages/message.js";
import { getProblemMessage, toProblemText } from "../../input/format/messages/problemText.js";
import { YEAR } from "../../input/units/timeConstants.js";
import { unique } from "../../kernel/collections.js";
import { getValueAtPath } from "../../scenario/commandLineOverrides.js";
import type { StackChange, StackPatch } from "./stackChange.js";
import type { ParsedStackPlanRequest } from "./stackPlanRequest.js";
import type { StackVariations } from "./stackVariations.js";

/** Converts `needs.upgrades` to changes. An upgrade's id is its name. */
export function listUserUpgrades({ document, needs }: ParsedStackPlanRequest): StackChange[] {
  const written = document.needs?.upgrades ?? [];
  return written.map(({ name, price: _, ...patch }, i) => {
    const { price } = needs.upgrades![i]!;
    const { change = {}, replace = {}, fallback } = patch;
    const [subject = null, ...others] = unique([
      ...Object.keys(change),
      ...Object.keys(replace),
      ...(fallback ? [fallback.for] : []),
    ]);
    return {
      id: name,
      label: name,
      subject: others.length > 0 ? null : subject,
      source: "user",
      price: price && price.perSecond * YEAR,
      patch,
    };
  });
}

/** Finds the errors that the stack would have with each upgrade, located in that upgrade. */
export function checkUserUpgrades(request: ParsedStackPlanRequest, variations: StackVariations): Problem[] {
  return listUserUpgrades(request).flatMap((upgrade, i) =>
    variations.check([upgrade]).map((finding) => request.problemAt(locateInUpgrade(finding, upgrade.patch, i))),
  );
}

function locateInUpgrade(finding: ValidationFinding, patch: StackPatch, index: number): ValidationFinding {
  const upgrade: FieldPathSegment[] = ["needs", "upgrades", index];
  const [, section, name = "", ...rest] = finding.path;
  const edit = (["change", "replace", "add"] as const).find(
    (key) => section === "services" && name in (patch[key] ?? {}),
  );
  if (edit && getValueAtPath(patch, [edit, name, ...rest]) !== undefined)
    return { ...finding, path: [...upgrade, edit, name, ...rest] };
  const field = (section === "services" ? [name, ...rest] : finding.path).join(".");
  const message = say`with this upgrade, ${field} is invalid: ${getProblemMessage(finding)}`;
  return {
    ...finding,
    path: [...upgrade, ...(edit ? [edit, name] : ["name"])],
    ...toProblemText(message, finding.suggestion),
    at: edit ? "key" : "value",
  };
}
