import { range } from "../../kernel/collections.js";
import { deterministic } from "../../kernel/distributions/deterministic.js";
import type { Distribution } from "../../kernel/distributions/distribution.js";
import type { ActivityOrChoiceKind, ActivityScheduler } from "../../kernel/stochasticModel.js";
import { appendGroupToStateLayout, getStateFieldView, type WorldStateLayout } from "../../kernel/worldStateLayout.js";
import { hasDelay, type IncrementalServiceHealthEvaluator } from "./incrementalHealthPropagation.js";
import {
  type DependencyFailover,
  type ServiceDependency,
  type ServiceDependencyGraph,
  sortServicesTopologically,
} from "./serviceDependencies.js";

/** The state of the dependencies that have a failover or a recovery time. */
export interface DependencyDelayState {
  /** For each of those dependencies, a `Phase`. It counts as down unless this is 0. */
  readonly phases: Int32Array;
  /** For each service that a failover can switch away from, an `Alternative`. */
  readonly alternatives: Int32Array;
}

const Phase = { UP: 0, DOWN: 1, RECOVERING: 2 } as const;
/** A service is `BLOCKING` if it failed while in use and has not been replaced. */
const Alternative = { UP: 0, DOWN: 1, BLOCKING: 2 } as const;

interface DelayedDependency extends ServiceDependency {
  /** Its index in `phases`, and that of its first service in `alternatives`. */
  readonly index: number;
  readonly firstAlternative: number;
  readonly recovery: Distribution | undefined;
  readonly switchWeights: readonly number[];
}

const DEPENDENCY_GROUP = "dependency";
const ALTERNATIVE_GROUP = "alternative";

/**
 * The dependencies that stay down for longer than the services behind them require: while traffic is switched to an
 * alternative (`failover`), and while the dependent service recovers (`recoveryTime`).
 */
export class DependencyDelays {
  /** The stack's layout, activities and choices, extended by those of the delays if there are any. */
  readonly layout: WorldStateLayout;
  readonly activities: readonly ActivityOrChoiceKind[];
  readonly choices: readonly ActivityOrChoiceKind[];
  /** Each comes after those further down in the graph, on whose state it depends. */
  private readonly dependencies: readonly DelayedDependency[];
  /** The indices of the two activities and of the choice in the stack's model. */
  private readonly recovered: number;
  private readonly switched: number;
  private readonly switchWorks: number;

  constructor(stack: ServiceDependencyGraph, model: Pick<DependencyDelays, "layout" | "activities" | "choices">) {
    let count = 0;
    let alternatives = 0;
    const byService = stack.services.map((dependencies) =>
      dependencies.filter(hasDelay).map((dependency): DelayedDependency => {
        const { of, failover, recoveryTime } = dependency;
        const firstAlternative = alternatives;
        // Nothing can replace the last service, so it needs no state.
        if (failover) alternatives += of.length - 1;
        const recovery = recoveryTime ? deterministic({ value: recoveryTime }) : undefined;
        const switchWeights = failover ? [failover.successRate, 1 - failover.successRate] : [];
        return { ...dependency, index: count++, firstAlternative, recovery, switchWeights };
      }),
    );
    this.dependencies = sortServicesTopologically(stack)
      .reverse()
      .flatMap((service) => byService[service]!);
    this.recovered = model.activities.length;
    this.switched = this.recovered + 1;
    this.switchWorks = model.choices.length;
    ({ layout: this.layout, activities: this.activities, choices: this.choices } = model);
    if (count === 0) return;
    const group = model.layout.groups.length;
    const append = (layout: WorldStateLayout, name: string, size: number) =>
      appendGroupToStateLayout(layout, { name, size, classes: range(size), fields: { state: "value" } });
    this.layout = append(append(model.layout, DEPENDENCY_GROUP, count), ALTERNATIVE_GROUP, alternatives);
    this.activities = [
      ...model.activities,
      { name: "dependentRecovered", group },
      { name: "dependencySwitched", group: group + 1, reaction: true },
    ];
    this.choices = [...model.choices, { name: "dependencySwitchWorks", group: group + 1, mayFail: true }];
  }

  get count(): number {
    return this.dependencies.length;
  }

  view(cells: Int32Array): DependencyDelayState {
    const view = (group: string) =>
      this.count === 0 ? new Int32Array(0) : getStateFieldView(this.layout, cells, group, "state");
    return { phases: view(DEPENDENCY_GROUP), alternatives: view(ALTERNATIVE_GROUP) };
  }

  /** Completes a recovery or a switch. `update` must follow. */
  fire(activity: number, subject: number, { phases, alternatives }: DependencyDelayState): void {
    if (activity === this.recovered) phases[subject] = Phase.UP;
    else alternatives[subject] = Alternative.DOWN;
  }

  /**
   * Starts and cancels switches and recoveries to match the services that are down now. It stops at the first
   * dependency whose phase changes, because the evaluator must learn of that before those above it are updated.
   * @param from the position to continue at: 0, or the result of the previous call.
   * @returns the position after that dependency, or −1 if none changed.
   */
  update(
    from: number,
    state: DependencyDelayState,
    evaluator: IncrementalServiceHealthEvaluator,
    scheduler: ActivityScheduler,
  ): number {
    for (let position = from; position < this.dependencies.length; position++) {
      const dependency = this.dependencies[position]!;
      const { index, failover, recovery } = dependency;
      const isBlocked =
        failover !== undefined && this.updateSwitches(dependency, failover, state, evaluator, scheduler);
      const isDown = isBlocked || evaluator.hasTooFewUp(index);
      const phase = state.phases[index];
      if (isDown === (phase === Phase.DOWN)) continue;
      if (phase === Phase.RECOVERING) scheduler.cancel(this.recovered, index);
      if (!isDown && recovery) scheduler.start(this.recovered, index, recovery);
      state.phases[index] = isDown ? Phase.DOWN : recovery ? Phase.RECOVERING : Phase.UP;
      return position + 1;
    }
    return -1;
  }

  /** Updates the state of a dependency's alternatives, and returns whether any of them is blocking. */
  private updateSwitches(
    { of, need, firstAlternative, switchWeights }: DelayedDependency,
    { time, successRate }: DependencyFailover,
    { alternatives }: DependencyDelayState,
    evaluator: IncrementalServiceHealthEvaluator,
    scheduler: ActivityScheduler,
  ): boolean {
    let isBlocked = false;
    // How many of the earlier services were up at the last update, and how many are now.
    let wereUp = 0;
    let areUp = 0;
    for (let i = 0; i < of.length - 1; i++) {
      const at = firstAlternative + i;
      const before = alternatives[at]!;
      let next: number = Alternative.UP;
      if (evaluator.isDown(of[i]!)) {
        const hasFailedInUse = before === Alternative.UP && wereUp < need;
        next =
          areUp < need && (hasFailedInUse || before === Alternative.BLOCKING) ? Alternative.BLOCKING : Alternative.DOWN;
      }
      if (before === Alternative.BLOCKING && next !== before) scheduler.cancel(this.switched, at);
      if (next === Alternative.BLOCKING && next !== before) {
        const works =
          successRate === 1 || (successRate > 0 && scheduler.choose(this.switchWorks, at, switchWeights) === 0);
        if (works && time.mean === 0) next = Alternative.DOWN;
        else if (works) scheduler.start(this.switched, at, time);
      }
      alternatives[at] = next;
      if (before === Alternative.UP) wereUp++;
      if (next === Alternative.UP) areUp++;
      if (next === Alternative.BLOCKING) isBlocked = true;
    }
    return isBlocked;
  }
}

/** Returns the longest sum of recovery times along a chain of dependencies, in seconds. */
export function findLongestRecoveryChain(stack: ServiceDependencyGraph): number {
  const longest = new Float64Array(stack.services.length);
  for (const service of sortServicesTopologically(stack).reverse())
    for (const { of, recoveryTime = 0 } of stack.services[service]!)
      for (const target of of) longest[service] = Math.max(longest[service]!, recoveryTime + longest[target]!);
  return Math.max(0, ...longest);
}
