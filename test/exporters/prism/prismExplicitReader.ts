import type { BuiltChain } from "./prismSolver.js";

/**
 * Parses the explicit model files of a chain, keyed by suffix, as PRISM's importer does. Its manual also shows a
 * colon after "Reward structure", with which the importer ignores the name.
 * @throws Error if a file is missing or malformed.
 */
export function readPrismExplicit(files: ReadonlyMap<string, string>): BuiltChain {
  const rows = (suffix: string) => {
    const text = files.get(suffix);
    if (!text?.endsWith("\n")) throw new Error(`${suffix} is missing or has no last line`);
    return text.slice(0, -1).split("\n");
  };
  const [size, ...transitions] = rows(".tra").map((row) => row.split(" ").map(Number));
  const [states, count] = size;
  if (transitions.length !== count) throw new Error(`.tra has ${transitions.length} transitions, not ${count}`);
  const [names, ...stateRows] = rows(".sta");
  if (names !== "(s)" || stateRows.some((row, s) => row !== `${s}:(${s})`) || stateRows.length !== states)
    throw new Error(".sta");
  const edges = transitions.map(([from, to, rate]) => {
    if (!(from < states && to < states && from !== to && rate > 0)) throw new Error(`.tra: ${from} ${to} ${rate}`);
    return { from, to, rate };
  });
  const [declared, ...labeled] = rows(".lab");
  const labels = new Map(
    declared.split(" ").map((entry, i) => {
      const [, number, name] = /^(\d+)="(\w+)"$/.exec(entry) ?? [];
      if (Number(number) !== i) throw new Error(`.lab: ${entry}`);
      return [name, new Uint8Array(states)];
    }),
  );
  const inOrder = [...labels.values()];
  for (const row of labeled) {
    const [, state, which] = /^(\d+): ([\d ]+)$/.exec(row) ?? [];
    for (const label of which.split(" ")) inOrder[Number(label)][Number(state)] = 1;
  }
  if (labels.get("init")?.join("") !== `1${"0".repeat(states - 1)}`)
    throw new Error(".lab: state 0 alone is the first");
  const rewards = new Map<string, Float64Array>();
  for (const suffix of [...files.keys()].filter((key) => key.endsWith(".srew"))) {
    const [head, kind, sizes, ...values] = rows(suffix);
    const [, name] = /^# Reward structure "(\w+)"$/.exec(head) ?? [];
    if (name === undefined || kind !== "# State rewards" || sizes !== `${states} ${values.length}`)
      throw new Error(suffix);
    const reward = new Float64Array(states);
    for (const row of values) reward[Number(row.split(" ")[0])] = Number(row.split(" ")[1]);
    rewards.set(name, reward);
  }
  return { states, edges, labels, rewards };
}
