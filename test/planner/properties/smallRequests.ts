import fc from "fast-check";

/** Generates requests whose few candidates are quick to solve, varying MTBF, repair time and failover success rate. */
export const smallRequest = fc.record({
  life: fc.integer({ min: 20, max: 2000 }),
  repair: fc.integer({ min: 1, max: 100 }),
  coverage: fc.integer({ min: 50, max: 100 }),
  perHour: fc.integer({ min: 0, max: 3000 }),
  nines: fc.double({ min: 1, max: 4, noNaN: true }),
});
export type SmallRequest = typeof smallRequest extends fc.Arbitrary<infer Q> ? Q : never;

/** Formats a small request as a scenario. */
export const formatSmallRequest = (
  { life, repair, coverage, perHour, nines }: SmallRequest,
  more = "",
) => `state: stateless
mttr: {exponential: ${repair}h}
crews: 1
coverage: ${coverage}%
node: {failures: {hardware: {mtbf: {exponential: ${life}d}}}}
needs:
  objectives: {availability: ${(1 - 10 ** -nines).toFixed(9)}}
  downtimeCost: $${perHour}/h
  constraints: {architectures: [single, active-passive], maxNodes: 2}
${more}`;
