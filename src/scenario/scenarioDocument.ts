// A placeholder: the package gets the type that `build/scenarioType.mjs` generates from the scenario schema.

/**
 * A scenario as an object, with the keys and values of a scenario file. `satisfies` finds unknown keys and names at
 * compile time. Quantities such as `"2y"`, and rules that span keys, are checked at run time.
 * @example
 * const scenario = { architecture: "n+1", nodes: 6, mtbf: "2y" } satisfies ScenarioDocument;
 */
export type ScenarioDocument = object;
