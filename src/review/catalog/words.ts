/** Longer names are cut before they are matched. */
const MAX_NAME_LENGTH = 300;

/** Rewrites a name as lower-case words joined by hyphens: `DB_HOST`, `db.host` and `dbHost` all give `db-host`. */
export const toWords = (name: string): string =>
  name
    .slice(0, MAX_NAME_LENGTH)
    .replace(/([a-z\d])([A-Z][a-z])/g, "$1-$2")
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter(Boolean)
    .join("-");

/** Builds a pattern that finds any of these blank-separated patterns as whole words in the result of `toWords`. */
export const anyWord = (patterns: string): RegExp =>
  new RegExp(`(?:^|-)(?:${patterns.trim().split(/\s+/).join("|")})(?:-|$)`);

/** Words that many names share, so that they do not show which service is meant. */
const COMMON_WORD =
  /^(?:\d+|.|service|svc|server|app|deployment|main|this|default|primary|cluster|instance|prod(?:uction)?|dev|staging|db|database|host|addr|ur[il]|secrets?|credentials|aws|from|in)$/;

/** Lists the words of a name that tell it from others: `orders` for `orders-service` and `ordersdb`. */
export const listDistinctiveWords = (name: string): string[] =>
  toWords(name)
    .replace(/(?<=[a-z]{4})db\b/g, "")
    .split("-")
    .filter((word) => word !== "" && !COMMON_WORD.test(word));

/** The words that show what a service, or the service in a variable's name, is for. */
const WORDS = {
  frontEnd: anyWord("front-?end front fe ui client"),
  webServer: anyWord("web(?:app)? www nginx"),
  api: anyWord("api(?!-gateway) back-?end graphql"),
  server: anyWord("(?<!gateway-)server service svc websockets?"),
  // A gateway to payments or SMS is a client of a provider, and routes nothing.
  gateway: anyWord(`(?<!(?:payments?|sms|mail|push|msg)-)gateway(?:server)? apigateway
    ^(?:kong|apisix|krakend|tyk|envoy)(?:-proxy|-deployment)?$`),
  proxy: anyWord("nginx haproxy caddy envoy traefik httpd router proxy lb (?:load-?)?balancer"),
  /** What a gateway calls to find the services behind it, or to let users in. */
  plumbing: anyWord("registry eureka(?:server)? discovery naming config(?:server)? consul nacos keycloak"),
  login: anyWord("keycloak oidc issuer"),
  worker:
    anyWord(`workers? consumers? listener$ cron(?:job|d)? scheduler celery(?:worker|beat)? rqworker sidekiq clockwork ^queue$
    (?:queue|message|event)s?-processor beat jobs? migrat(?:or|ions?) housekeep(?:er|ing) tasks$ monitor$`),
  exporter: anyWord("exporter"),
  scraper: anyWord("prometheus vmagent telegraf metricbeat alloy gatus"),
  metrics: anyWord("metrics? prom(?:etheus)?"),
  /** What staff use. Unlike the tools of `auxiliaryRoles.ts`, any of these may also be the application itself. */
  staffSite:
    anyWord(`admin back-?office docs storybook (?:internal|ops)-dashboard metabase superset redash backstage mlflow
    sidekiq-(?:web|ui)`),
  /** The container that runs a website. */
  site: anyWord("(?:app|web|site|www|frontend)$"),
  /** A workload that runs beside the main one only during a release. */
  secondaryTrack: anyWord("canary preview green shadow"),
  swarm: anyWord("stack swarm"),
  secret: anyWord("secrets?"),
};

/** Whether a name has a whole word of one of these kinds. */
export const hasWord = (name: string, ...kinds: readonly (keyof typeof WORDS)[]): boolean =>
  kinds.some((kind) => WORDS[kind].test(toWords(name)));
