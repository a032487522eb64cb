import { listRedirectingSites } from "../../cluster/failureDomains/failureDomainSpec.js";
import { immediate } from "../../kernel/distributions/immediate.js";
import { getPlatform } from "../../platforms/registry.js";
import type { Scenario } from "../../scenario/resolvedScenarioTypes.js";

const REDIRECT_DEFAULT = "site.redirect";

/** Drops the assumed redirect of clients to another site, if the platform's clients know all its members. */
export function applyPlatformClientRouting(scenario: Scenario): Scenario {
  const { platform, spec, assumptions } = scenario;
  if (!platform || !getPlatform(platform.name).routesClients) return scenario;
  const isAssumedEverywhere =
    assumptions.some(({ what }) => what === REDIRECT_DEFAULT) &&
    new Set(listRedirectingSites(spec.sites).map(({ redirect }) => redirect!.mean)).size === 1;
  if (!isAssumedEverywhere) return scenario;
  const redirect = immediate();
  const sites = spec.sites!.map((site) => ({
    ...site,
    ...(site.redirect && { redirect }),
    ...(site.fails?.redirect && { fails: { ...site.fails, redirect } }),
  }));
  return {
    ...scenario,
    spec: { ...spec, sites },
    assumptions: assumptions.filter(({ what }) => what !== REDIRECT_DEFAULT),
  };
}
