import { flattenAndDropFalsy, joinWithAnd } from "../../../input/format/wordingHelpers.js";
import { formatDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { groupBy, sumBy, unique } from "../../../kernel/collections.js";
import type { ServiceStackSpec } from "../../../scenario/resolvedScenarioTypes.js";
import {
  SingleFailureOutages,
  type StackCondition,
  USER_FACING,
} from "../../../study/stack/faultTree/singleFailureOutages.js";
import { FailurePaths } from "../../../study/stack/faultTree/trackedFailure.js";
import { restartAfter } from "../../../study/stack/pools/hostFailureCauses.js";
import type { DirectOutage } from "./directOutages.js";
import { findWeightedMedian } from "./weightedMedian.js";

/** What an outage does to a service or to users. Times are medians in seconds, counted from the failure. */
export interface OutageEffect {
  readonly downUntil: number;
  readonly degradedUntil: number;
  /** True if the failure hits it directly, even if it stays up. */
  readonly isHit: boolean;
}

/** A moment at which the state of the application changes. */
export interface OutageStep {
  readonly at: number;
  readonly text: string;
}

/** More names than this are counted instead. */
const MAX_NAMES = 5;

const formatNames = (names: readonly string[]): string =>
  joinWithAnd(names.length > MAX_NAMES ? [...names.slice(0, 3), `${names.length - 3} more`] : names);

/** Completes a list of names with the singular or the plural of a verb. */
const formatClause = (names: readonly string[], singular: string, plural: string): string | false =>
  names.length > 0 && `${formatNames(names)} ${names.length > 1 ? plural : singular}.`;

const formatLength = (seconds: number): string =>
  Number.isFinite(seconds) ? `for ${formatDuration(seconds)}` : "even after the repair";

/** Follows an outage through the dependencies of a stack, with the rules of its fault tree. */
export class OutageSpread {
  private readonly outages: SingleFailureOutages;

  /** @param seconds the time until the repair. */
  constructor(
    private readonly stack: ServiceStackSpec,
    private readonly direct: ReadonlyMap<number, DirectOutage>,
    private readonly seconds: number,
  ) {
    const exposures = [...direct].map(([service, outage]) => ({ service, responses: restartAfter(outage.seconds) }));
    this.outages = new SingleFailureOutages(stack, { exposures }, new FailurePaths(stack).listAffected({ exposures }));
  }

  /** Returns the worst effect on any of these services, or with `dependency` on one dependency of theirs. */
  getEffect(services: readonly number[], dependency?: number): OutageEffect {
    const findEnd = (part: StackCondition["part"]): number =>
      Math.max(...services.map((service) => this.findMedianLength({ service, part })));
    const downUntil = findEnd("down");
    if (dependency === undefined)
      return {
        downUntil,
        degradedUntil: findEnd("short"),
        isHit: services.some((service) => this.direct.has(service)),
      };
    const { of, need, failover } = this.stack.services[services[0]][dependency];
    const switchedAt = failover ? Math.min(downUntil, this.getEffect(of.slice(0, need)).downUntil) : 0;
    return { downUntil: Math.max(findEnd(dependency), switchedAt), degradedUntil: 0, isHit: false };
  }

  /** Says what users see, and how likely it is that they are down until the repair instead. */
  describeForUsers(): { readonly verdict: string; readonly risk: string } {
    const { downUntil, degradedUntil } = this.getEffect([USER_FACING]);
    const chance = sumBy(this.listLengths({ service: USER_FACING, part: "down" }), ({ seconds, probability }) =>
      seconds >= this.seconds ? probability : 0,
    );
    const degraded = degradedUntil > downUntil ? formatLength(degradedUntil - downUntil) : undefined;
    return {
      verdict:
        downUntil > 0
          ? `The application is down ${formatLength(downUntil)}${degraded ? `, then degraded ${degraded}` : ""}.`
          : `The application stays up${degraded ? `, but is degraded ${degraded}` : ""}.`,
      risk:
        chance > 0 && downUntil < this.seconds
          ? `In ${formatPercent(chance, 2)} of such failures, a failed switchover or a cascading failure keeps it down until the repair.`
          : "",
    };
  }

  /** Lists the failure, each recovery and the repair, given the names of what failed and the effect on each service. */
  listSteps(failed: readonly string[], services: readonly (OutageEffect & { readonly name: string })[]): OutageStep[] {
    const listNames = (matches: (effect: OutageEffect) => boolean): string[] =>
      services.filter((service) => matches(service) && !failed.includes(service.name)).map(({ name }) => name);
    const failure = flattenAndDropFalsy(
      formatClause(failed, "fails", "fail"),
      formatClause(
        listNames(({ downUntil }) => downUntil > 0),
        "goes down",
        "go down",
      ),
      formatClause(
        listNames(({ downUntil, degradedUntil }) => !downUntil && degradedUntil > 0),
        "is degraded",
        "are degraded",
      ),
      formatClause(
        listNames(({ isHit, degradedUntil }) => isHit && !degradedUntil),
        "stays up",
        "stay up",
      ),
      this.describeImpairments(),
    );
    const ends = [this.seconds, ...services.map(({ downUntil }) => downUntil)].filter(
      (at) => at > 0 && Number.isFinite(at),
    );
    const later = [...groupBy(ends, formatDuration).values()].map((times) => ({
      at: Math.max(...times),
      text: flattenAndDropFalsy(
        times.includes(this.seconds) && formatClause(failed, "is repaired", "are repaired"),
        formatClause(
          listNames(({ downUntil }) => times.includes(downUntil)),
          "recovers",
          "recover",
        ),
      ).join(" "),
    }));
    return [{ at: 0, text: failure.join(" ") }, ...later.filter(({ text }) => text).sort((a, b) => a.at - b.at)];
  }

  /** Names the clusters that stay up, but lose requests until they have detected the failure or regained capacity. */
  private describeImpairments(): string | false {
    const impaired = [...this.direct].filter(
      ([service, { impairedSeconds }]) => impairedSeconds && !this.getEffect([service]).downUntil,
    );
    const names = unique(impaired.map(([service]) => this.stack.members[service].name));
    const longest = Math.max(...impaired.map(([, { impairedSeconds }]) => impairedSeconds!));
    return names.length > 0 && `Some requests to ${formatNames(names)} fail or wait ${formatLength(longest)}.`;
  }

  private listLengths(condition: StackCondition): { probability: number; seconds: number }[] {
    return this.outages.list(condition).map(({ probability, spans }) => ({
      probability,
      seconds: Math.max(...spans.map(({ lag, limit }) => Math.min(this.seconds + lag, limit))),
    }));
  }

  private findMedianLength(condition: StackCondition): number {
    const longestFirst = this.listLengths(condition).sort((a, b) => b.seconds - a.seconds || 0);
    return findWeightedMedian(longestFirst, ({ probability }) => probability)?.seconds ?? 0;
  }
}
