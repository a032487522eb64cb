import { SCALED_TO_ZERO } from "../model/configValueReader.js";
import type { ImportedService } from "../model/importedService.js";

/** Returns why a service never works as its files describe it, without a final period. Undefined if it can work. */
export const explainNeverWorks = ({ findings }: Pick<ImportedService, "findings">): string | undefined =>
  findings
    ?.find(({ isFatal }) => isFatal)
    ?.text.replace(/\.$/, "")
    .slice(0, MAX_REASON_LENGTH);

/** The longest reason that a scenario accepts. */
const MAX_REASON_LENGTH = 1000;

/** Returns a service as it would be once everything that keeps it from working is corrected. */
export const withoutFatalFindings = (service: ImportedService): ImportedService =>
  explainNeverWorks(service) === undefined
    ? service
    : { ...service, findings: service.findings!.filter(({ isFatal }) => !isFatal) };

export const SCALED_TO_ZERO_CODE = "scaled-to-zero";

/** Makes a service down if its count only stands in for 0. Its other findings would be about that stand-in. */
export function reportIfScaledToZero<Service extends ImportedService>(service: Service): Service {
  const count = Object.values(service.fields).find((field) => field?.isZero && field.value === 1);
  if (!count) return service;
  const [text, change] = [
    `${service.name} is scaled to 0, so it is down.`,
    "Keep it running, or remove what needs it.",
  ];
  const finding = { code: SCALED_TO_ZERO_CODE, severity: "error", isFatal: true, at: count.at ?? service.at };
  return { ...service, summary: SCALED_TO_ZERO, findings: [{ ...finding, text, change }] };
}

export const isScaledToZero = ({ findings = [] }: ImportedService): boolean =>
  findings.some(({ code }) => code === SCALED_TO_ZERO_CODE);
