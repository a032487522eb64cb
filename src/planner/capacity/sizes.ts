import { architectureNamed, designsThat, UNNAMED } from "../../architectures/registry.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import type { InvalidInput, Problem } from "../../input/diagnostics/problem.js";
import { getOrCompute } from "../../kernel/remembered.js";
import { type Begun, pool, task } from "../../kernel/tasks/task.js";
import { exactFigures } from "../../metrics/exact.js";
import type { Spread } from "../../results/capacity.js";
import type { Estimate, Result } from "../../results/result.js";
import { answer, assumptionsOf, designOf, type Question } from "../../study/answer.js";
import { infrastructureLines } from "../../study/cost.js";
import { DEFAULT_ASK, type Progress } from "../../study/method/ask.js";
import { usualServices } from "../candidates/usualServices.js";
import type { Document } from "../document.js";
import { type Asked, scenarioWith } from "../question.js";
import { shareUnserved, tooFewUp } from "./kOfN.js";

/** The default architecture: all nodes serve, and some may fail. */
const USUAL = designsThat(({ sharesLoad }) => sharesLoad)[0]!;
/** Enough effort to tell whether another spare is needed. */
const ASK = { ...DEFAULT_ASK, maxEvents: 200_000, mttfEvents: 1_000 };

const unavailabilityOf = task(
  "size",
  ({ scenario, design }: Question) => answer(scenario, design, ASK).perService.unavailability,
);

export const architectureOf = ({ document }: Asked): string => String(document.architecture ?? USUAL);

/**
 * One design at any size, given as the number of serving nodes and of spares. If each shard has its own cluster, spares
 * are per shard.
 */
export interface Sizes {
  readonly spread: Spread;
  /** Lists the problems that the design has at any size. */
  problemsOf(need: number): readonly Problem[];
  /**
   * Returns the total node count, which may be `need` + `spares` + 1 because some designs require two nodes. Undefined
   * if the design cannot have that many spares.
   */
  nodes(need: number, spares: number): number | undefined;
  /** Returns the unavailability of one service. Results are cached. */
  unavailability(need: number, spares: number): Estimate;
  /** Starts computing an unavailability that may be requested soon. */
  foresee(need: number, spares: number): void;
  /**
   * Returns the unavailability if each node is down independently with probability `down` and nothing else causes
   * downtime.
   */
  closedForm(need: number, spares: number, down: number): number;
  /** Lists the defaults used at this size. */
  assumptions(need: number, spares: number): Result["assumptions"];
  /** Returns the annual infrastructure cost. */
  infrastructure(need: number, spares: number): number;
}

/** A design at one size, with the number of copies bought. */
interface Sized extends Question {
  readonly copies: number;
}

type Found = Sized | InvalidInput;

/**
 * Returns the requested design as a function of its size, or the reasons why capacity planning does not apply to it.
 */
export function sizesOf(asked: Asked, progress: Progress = () => {}): Sizes | InvalidInput {
  const architecture = architectureOf(asked);
  const spread = spreadOf(asked, architecture);
  if (typeof spread === "object") return { problems: [spread] };
  const inSize = (need: number, more: number): Found => {
    // A pool has at least one spare.
    const spares = spread === "pooled" ? Math.max(1, more) : more;
    const [copies, nodes] = spread === "own" ? [need, 1 + spares] : [1, need + spares];
    const service = { shared: { need }, pooled: { spares }, own: undefined }[spread];
    const found = contender(asked, { architecture, nodes, service });
    return "problems" in found ? found : { ...found, copies };
  };
  const sized = (need: number, spares: number): Found => {
    const found = inSize(need, spares);
    const larger = "problems" in found ? inSize(need, spares + 1) : found;
    return "problems" in larger ? found : larger;
  };
  const seen = new Map<string, Estimate>();
  const begun = new Map<string, Begun<Estimate>>();
  const begin = (need: number, { scenario, design }: Sized): string => {
    // If each shard has its own cluster, all of them are identical.
    const size = `${spread === "own" ? 1 : need} of ${scenario.spec.nodes}`;
    if (!begun.has(size)) begun.set(size, pool.begin(unavailabilityOf({ scenario, design })));
    return size;
  };
  return {
    spread,
    problemsOf(need) {
      const found = sized(need, 0);
      return "problems" in found ? found.problems : [];
    },
    nodes(need, spares) {
      const found = sized(need, spares);
      return "problems" in found ? undefined : found.copies * found.scenario.spec.nodes;
    },
    unavailability(need, spares) {
      const size = begin(need, possible(sized(need, spares)));
      progress(seen.size, null);
      return getOrCompute(seen, size, () => begun.get(size)!.result());
    },
    foresee(need, spares) {
      const found = pool.room() > 0 && sized(need, spares);
      if (found && !("problems" in found)) begin(need, found);
    },
    closedForm(need, spares, down) {
      const { nodes } = possible(sized(need, spares)).scenario.spec;
      if (spread === "shared") return tooFewUp(nodes, need, down);
      if (spread === "pooled") return shareUnserved(nodes, need, down);
      return tooFewUp(nodes, architectureNamed(architecture)?.majorityDecides ? Math.floor(nodes / 2) + 1 : 1, down);
    },
    assumptions(need, spares) {
      const { scenario, design } = possible(sized(need, spares));
      return assumptionsOf(scenario, design);
    },
    infrastructure(need, spares) {
      const { scenario, design, copies } = possible(sized(need, spares));
      return copies * infrastructureLines(scenario, design).reduce((sum, { perYear }) => sum + perYear, 0);
    },
  };
}

/**
 * Returns how a design scales beyond one node or, if capacity planning does not apply to it, a problem that suggests an
 * alternative.
 */
function spreadOf({ base, document }: Asked, name: string): Spread | Problem {
  const architecture = architectureNamed(name);
  const not = (message: string, suggestion: string): Problem => ({ file: "--arch", path: "", message, suggestion });
  if (!architecture || spansSites(architecture))
    return not(`${name} stands at sites, whose sizes the scenario gives; size one of them`, USUAL);
  if (doesOneJob(architecture)) return not(`${name} does one job, of which nothing is asked each second`, USUAL);
  if (architecture.placesPods && document.pods !== undefined)
    return not("pods share nodes as pods: says; vary their nodes instead", "hasim sweep --vary nodes=3..12");
  const { count, marked } = usualServices(architecture, base);
  if (!marked) return "shared";
  return count > 1 ? "pooled" : "own";
}

/** Returns the steady-state unavailability of a single node. */
export function aloneDown(asked: Asked): number {
  const changes = { architecture: UNNAMED.name, nodes: 1, sites: undefined, service: undefined };
  const { design } = possible(contender(asked, changes));
  return exactFigures(design.model, 0, { insight: false }).unavailability.mean ?? 0;
}

/** Removes the sections that depend on a load; only the number of serving nodes matters here. */
const UNASKED: Document = { stream: undefined, requests: undefined, pattern: undefined };

function contender(asked: Asked, changes: Document): Question | InvalidInput {
  const read = scenarioWith(asked, { ...UNASKED, ...changes });
  // The document was generated here, so its line numbers mean nothing to the user.
  if ("problems" in read) return { problems: read.problems.map((problem) => ({ ...problem, line: undefined })) };
  const fitted = designOf({ ...read, spec: { ...read.spec, load: undefined } });
  if (!("complaints" in fitted)) return fitted;
  return { problems: fitted.complaints.map(({ path, ...said }) => ({ file: asked.question.fileName, path, ...said })) };
}

function possible<T extends object>(found: T | InvalidInput): T {
  if ("problems" in found) throw new Error(found.problems[0]?.message);
  return found as T;
}
