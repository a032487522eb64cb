import type { ConfigFileDirective } from "../../../input/configFiles/directive.js";
import { createDurationWithUnit, type ImportDiagnostics } from "../../model/configValueReader.js";
import type { ImportedScenarioFields, ImportedValueWithOrigin } from "../../model/importedService.js";
import { findHaproxyOption, type HaproxyServer, parseHaproxyDuration } from "./parseProxies.js";

/** The health check of an HAProxy server. */
export interface HaproxyHealthCheck {
  /** The settings of the `haproxy` platform. */
  readonly settings: ImportedScenarioFields & {
    readonly inter: ImportedValueWithOrigin<number>;
    readonly fall: ImportedValueWithOrigin<number>;
    readonly asks: ImportedValueWithOrigin;
  };
  /** Client settings for how soon traffic reaches a server that starts to pass the check. */
  readonly riseSettings: ImportedScenarioFields;
  /** The minimum and maximum seconds from the loss of a host until it is marked down. */
  readonly markDownTime: readonly [number, number];
  readonly cutsSessions: boolean;
  /** What the check sends and expects, and on which port. It may contain a password. */
  readonly request: string;
}

/** The scenario path of the client settings. */
export const CLIENT_SETTINGS_FIELD_PATH = "platform.settings.clients";

const PROTOCOLS = [
  "httpchk",
  "smtpchk",
  "ssl-hello-chk",
  "mysql-check",
  "pgsql-check",
  "redis-check",
  "ldap-check",
  "spop-check",
  "external-check",
];

export function parseHaproxyHealthCheck(
  proxy: ConfigFileDirective,
  { options }: HaproxyServer,
  notes: ImportDiagnostics,
): HaproxyHealthCheck {
  const time = (key: string) => parseHaproxyDuration(options.get(key), notes);
  const count = (key: string, value: number) =>
    notes.parseCount(options.get(key), 1) ?? { value, origin: `default for ${key}` };
  const inter = time("inter") ?? createDurationWithUnit("inter", 2);
  const fastinter = time("fastinter");
  const fall = count("fall", 3);
  const timeoutConnect = parseHaproxyDuration(proxy.findAny("timeout connect", "contimeout"), notes);
  const timeoutCheck = parseHaproxyDuration(proxy.get("timeout check"), notes);
  const rules = [...proxy.findAll("tcp-check"), ...proxy.findAll("http-check")];
  const protocols = PROTOCOLS.flatMap((name) => findHaproxyOption(proxy, name) ?? []);
  const handshake = options.get("check-ssl") ?? (options.findAny("port", "addr") ? undefined : options.get("ssl"));
  const request = protocols[0] ?? proxy.findAll("tcp-check").find(({ text }) => text === "expect") ?? handshake;
  const asks = request
    ? { value: "answer", origin: request.key, at: request.at }
    : { value: "connection", origin: "the health check only opens a TCP connection" };
  const attemptTime = timeoutCheck && timeoutConnect ? Math.min(inter.value, timeoutConnect.value) : inter.value;
  const retryInterval = fastinter ?? inter;
  const min = fall.value * attemptTime + (fall.value - 1) * retryInterval.value;
  const extraDelay = (time("downinter") ?? inter).value - retryInterval.value;
  return {
    settings: { inter, fastinter, fall, asks, timeoutConnect, timeoutCheck },
    riseSettings: {
      checkEvery: retryInterval,
      checksPassed: count("rise", 2),
      refresh:
        extraDelay > 0
          ? {
              ...createDurationWithUnit("extra delay between checks of a server that is down", extraDelay),
              at: options.at,
            }
          : undefined,
    },
    markDownTime: [min, min + inter.value],
    cutsSessions: options.get("on-marked-down")?.text === "shutdown-sessions",
    request: [...protocols, ...rules, ...options.findAll("port").slice(-1)]
      .flatMap(({ key, args }) => [key, ...args])
      .join(" "),
  };
}
