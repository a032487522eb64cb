import {
  getStoreKind,
  isApplication,
  isInfrastructure,
  isWorker,
  listCalledServices,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import { hasWord, toWords } from "../catalog/words.js";

type Service = ServiceWithConfigFormat;

/** Names of what staff use. Unlike the tools of `auxiliaryRoles.ts`, any of these may also be the application itself. */
const INTERNAL_TOOL =
  /(?:^|-)(?:admin|back-?office|docs|storybook|(?:internal|ops)-dashboard|metabase|superset|redash|backstage|mlflow|sonarqube|sidekiq-(?:web|ui))(?:-(?:ui|app|web|panel|console|dashboard|portal|front-?end|api|service|svc|server|depl(?:oy(?:ment)?)?)){0,3}$/;

/**
 * Gives a role to the admin interfaces, dashboards and documentation sites that are published beside the application,
 * and to the load balancers that serve only those. A tool that the application calls keeps counting.
 */
export function addRoleOfInternalTools(services: readonly Service[]): Service[] {
  const serving = services.filter(({ auxiliaryRole }) => !auxiliaryRole);
  // A word that all applications have in their names is the name of the product.
  const [first = [], ...rest] = serving.filter(isApplication).map(({ name }) => toWords(name).split("-"));
  const common = rest[0] ? first.filter((word) => rest.every((words) => words.includes(word))) : [];
  const isNamedAsTool = ({ name }: Service): boolean =>
    INTERNAL_TOOL.test(
      toWords(name)
        .split("-")
        .filter((word) => !common.includes(word))
        .join("-"),
    );
  const balancers = serving.filter(isInfrastructure);
  const routed = new Set(balancers.flatMap(listCalledServices));
  const isPublished = ({ name, exposedBy }: Service): boolean => exposedBy !== undefined || routed.has(name);
  const others = serving.filter((service) => isApplication(service) && !isNamedAsTool(service));
  const called = new Set(others.flatMap(listCalledServices));
  // An admin interface works on the application's data. One with a database of its own is an application.
  const databases = new Set(services.filter((one) => getStoreKind(one)?.family === "database").map(({ name }) => name));
  const hasOwnDatabase = (service: Service): boolean => {
    const published = others
      .filter((other) => isPublished(other) || called.has(other.name))
      .flatMap(listCalledServices);
    const own = listCalledServices(service).filter((name) => databases.has(name));
    return published.length > 0 && own.some((name) => !published.includes(name));
  };
  const tools = new Set(
    serving
      .filter((service) => isApplication(service) || service.stub?.isUnmodeled)
      .filter((service) => isNamedAsTool(service) && isPublished(service) && !called.has(service.name))
      .filter((service) => !hasWord(service.name, "admin") || !hasOwnDatabase(service))
      .map(({ name }) => name),
  );
  // If most of what is published has such a name, that is what the application is called.
  if (tools.size > others.filter((service) => isPublished(service) && !isWorker(service)).length) return [...services];
  for (const balancer of balancers) {
    const targets = listCalledServices(balancer);
    if (targets.length > 0 && targets.every((name) => tools.has(name))) tools.add(balancer.name);
  }
  return services.map((service) => (tools.has(service.name) ? { ...service, auxiliaryRole: "internalTool" } : service));
}
