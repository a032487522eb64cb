// The answers to the worked examples that a release is built with, so that each tab opens without a wait.

/** Returns a key that is equal for equal inputs. */
export const toKey = (call: string, ...inputs: readonly unknown[]): string => JSON.stringify([call, ...inputs]);

/** Marks the numbers that JSON cannot hold. */
const NON_FINITE = "\u0000number:";

export const serializeAnswers = (answers: Readonly<Record<string, unknown>>): string =>
  JSON.stringify(answers, (_, value) =>
    typeof value === "number" && !Number.isFinite(value) ? NON_FINITE + value : value,
  );

export const parseAnswers = (json: string): Readonly<Record<string, unknown>> =>
  JSON.parse(json, (_, value) =>
    typeof value === "string" && value.startsWith(NON_FINITE) ? Number(value.slice(NON_FINITE.length)) : value,
  );
