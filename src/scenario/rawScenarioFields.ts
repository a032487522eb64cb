/** An unvalidated scenario, or a section of one, keyed by field name. */
export type RawScenarioFields = Readonly<Record<string, unknown>>;

/** Returns the value if it is a mapping, and an empty mapping otherwise. */
export const asMappingOrEmpty = (value: unknown): RawScenarioFields =>
  typeof value === "object" && value !== null && !Array.isArray(value) ? (value as RawScenarioFields) : {};
