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

/** A scenario of a stack, and of each cluster in it the scenario and the design. */
export interface StackQuestion {
  readonly scenario: Scenario;
  readonly stack: StackSpec;
  /** By number; null: the service is no cluster. */
  readonly clusters: readonly (Question | null)[];
}

/** The stack of a scenario with the designs it names; or what does not fit them, each with its place. */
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

/** The whole as one model, to be simulated or enumerated like any other. Levels of each service are needed only where they fail together. */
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

/** The failure domains of the stack that fail, by name, and the services that are in each. */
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

/** Those that more than one of its services is in. */
export const sharedDomains = (question: StackQuestion): (readonly DomainOfService[])[] =>
  [...domainsOf(question).values()].filter((domain) => domain.length > 1);

/** A failure domain as its service knows it. */
export const domainOf = ({ clusters }: StackQuestion, { service, domain }: DomainOfService): DomainSpec =>
  clusters[service]!.scenario.spec.sites![domain]!;

/** The same stack, in which no failure domain fails that several services are in. */
export function withoutSharedStrikes(question: StackQuestion): StackQuestion {
  const shared = sharedDomains(question).flat();
  const clusters = question.clusters.map((cluster, service) => {
    const struck = shared.filter((one) => one.service === service).map(({ domain }) => domain);
    return cluster && struck.length > 0 ? withoutStrikes(cluster, struck) : cluster;
  });
  return { ...question, clusters };
}

/** The same cluster, in which some of its failure domains never fail. */
export function withoutStrikes({ scenario }: Question, of: readonly number[]): Question {
  const { spec, architecture } = scenario;
  const sites = spec.sites!.map((site, domain) => (of.includes(domain) ? { ...site, fails: undefined } : site));
  const calm = { ...scenario, spec: { ...spec, sites } };
  return { scenario: calm, design: designNamed(architecture, calm.spec) };
}
