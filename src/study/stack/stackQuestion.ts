import type { Complaint } from "../../architectures/architecture.js";
import { designNamed } from "../../architectures/registry.js";
import type { DomainSpec } from "../../cluster/site/sitesSpec.js";
import { externalModel } from "../../cluster/stack/external.js";
import type { DomainOfService } from "../../cluster/stack/sharedDomains.js";
import { type StackModel, stackModel } from "../../cluster/stack/stackModel.js";
import { getOrCompute, remembered } from "../../kernel/remembered.js";
import { withRecipe } from "../../kernel/tasks/recipes.js";
import type { Scenario, StackSpec } from "../../scenario/scenario.js";
import { designOf, type Question } from "../answer.js";
import { addEnvironment } from "../forecast/stackForecast.js";

/** A stack's scenario, with the scenario and design of each cluster in it. */
export interface StackQuestion {
  readonly scenario: Scenario;
  readonly stack: StackSpec;
  /** Indexed by service; null if the service is not a cluster. */
  readonly clusters: readonly (Question | null)[];
}

/** Resolves the designs of a stack's clusters, or returns the validation errors, each with its service. */
export function stackQuestionOf(scenario: Scenario, written: StackSpec): StackQuestion | { complaints: Complaint[] } {
  const stack = addEnvironment(scenario, written);
  const fitted = stack.members.map(({ own }) => (own?.kind === "cluster" ? designOf(own.scenario) : null));
  const complaints = fitted.flatMap((one, member) => {
    if (!one || !("complaints" in one)) return [];
    const { name } = stack.members[member]!;
    return one.complaints.map((complaint) => ({ ...complaint, service: name }));
  });
  if (complaints.length > 0) return { complaints };
  return { scenario, stack, clusters: fitted.map((one) => (one && "design" in one ? one : null)) };
}

/**
 * Builds one model of the whole stack, to simulate or solve like any other. Reward variables per service are needed
 * only if services fail together.
 */
export const modelOf = withRecipe(
  "stack",
  (question: StackQuestion, ofEach: boolean = sharedDomains(question).length > 0): StackModel => {
    const { stack, clusters } = question;
    const models = stack.members.map(({ own }, member) => {
      if (own?.kind === "external") return externalModel(own.unavailability, own.outage);
      return clusters[member]?.design.model ?? null;
    });
    return stackModel(models, stack, sharedDomains(question), ofEach);
  },
);

type Domains = ReadonlyMap<string, readonly DomainOfService[]>;

/** Returns the stack's failure domains that can fail, by name, with the services in each. */
export const domainsOf: (question: StackQuestion) => Domains = remembered(domainsIn, new WeakMap());

function domainsIn({ stack, clusters }: StackQuestion): Domains {
  const known = new Map<string, DomainOfService[]>();
  for (const [service, { own }] of stack.members.entries()) {
    if (own?.kind !== "cluster" || !own.sharesSites) continue;
    for (const [domain, { name, fails }] of (clusters[service]?.scenario.spec.sites ?? []).entries()) {
      if (!fails) continue;
      getOrCompute(known, name, () => []).push({ service, domain });
    }
  }
  return known;
}

/** Lists the failure domains that contain more than one service. */
export const sharedDomains = (question: StackQuestion): (readonly DomainOfService[])[] =>
  [...domainsOf(question).values()].filter((domain) => domain.length > 1);

/** Returns the specification of a failure domain within one service. */
export const domainOf = ({ clusters }: StackQuestion, { service, domain }: DomainOfService): DomainSpec =>
  clusters[service]!.scenario.spec.sites![domain]!;

/** Returns the stack with failures disabled in every domain that several services share. */
export function withoutSharedStrikes(question: StackQuestion): StackQuestion {
  const shared = sharedDomains(question).flat();
  const clusters = question.clusters.map((cluster, service) => {
    const struck = shared.filter((one) => one.service === service).map(({ domain }) => domain);
    return cluster && struck.length > 0 ? withoutStrikes(cluster, struck) : cluster;
  });
  return { ...question, clusters };
}

/** Returns the cluster with failures disabled in the given domains. */
export function withoutStrikes({ scenario }: Question, of: readonly number[]): Question {
  const { spec, architecture } = scenario;
  const sites = spec.sites!.map((site, domain) => (of.includes(domain) ? { ...site, fails: undefined } : site));
  const calm = { ...scenario, spec: { ...spec, sites } };
  return { scenario: calm, design: designNamed(architecture, calm.spec) };
}
