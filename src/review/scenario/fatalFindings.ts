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

export const isScaledToZero = ({ findings = [] }: ImportedService): boolean =>
  findings.some(({ code }) => code === "scaled-to-zero");
