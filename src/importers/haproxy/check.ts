import type { Block } from "../../input/source/block.js";
import type { Notes } from "../description/notes.js";
import type { Fields, Value } from "../description/service.js";
import { inSeconds, optionOf, type Server, timeIn } from "./proxies.js";

/** The health check of an HAProxy server. */
export interface Check {
  /** The settings of the `haproxy` platform. */
  readonly settings: Fields & { readonly inter: Value<number>; readonly fall: Value<number>; readonly asks: Value };
  /** Client settings for how soon traffic reaches a server that starts to pass the check. */
  readonly rising: Fields;
  /** The minimum and maximum seconds from the loss of a host until it is marked down. */
  readonly down: readonly [number, number];
  readonly cutsSessions: boolean;
  /** What the check sends and expects, and on which port. It may contain a password. */
  readonly question: string;
}

/** The scenario path of the client settings. */
export const CLIENTS = "platform.settings.clients";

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

export function checkOf(proxy: Block, { options }: Server, notes: Notes): Check {
  const time = (key: string) => timeIn(options.get(key), notes);
  const count = (key: string, value: number) =>
    notes.count(options.get(key), 1) ?? { value, why: `${key}: its default` };
  const inter = time("inter") ?? inSeconds("inter", 2);
  const [fastinter, fall] = [time("fastinter"), count("fall", 3)];
  const timeoutConnect = timeIn(proxy.any("timeout connect", "contimeout"), notes);
  const timeoutCheck = timeIn(proxy.get("timeout check"), notes);
  const rules = [...proxy.all("tcp-check"), ...proxy.all("http-check")];
  const protocols = PROTOCOLS.flatMap((name) => optionOf(proxy, name) ?? []);
  const handshake = options.get("check-ssl") ?? (options.any("port", "addr") ? undefined : options.get("ssl"));
  const asking = protocols[0] ?? proxy.all("tcp-check").find(({ text }) => text === "expect") ?? handshake;
  const asks = asking
    ? { value: "answer", why: asking.key, at: asking.at }
    : { value: "connection", why: "no option makes the check ask anything" };
  const failing = timeoutCheck && timeoutConnect ? Math.min(inter.value, timeoutConnect.value) : inter.value;
  const again = fastinter ?? inter;
  const least = fall.value * failing + (fall.value - 1) * again.value;
  const longer = (time("downinter") ?? inter).value - again.value;
  return {
    settings: { inter, fastinter, fall, asks, timeoutConnect, timeoutCheck },
    rising: {
      checkEvery: again,
      checksPassed: count("rise", 2),
      refresh:
        longer > 0
          ? { ...inSeconds("a server that is down is checked so much later", longer), at: options.at }
          : undefined,
    },
    down: [least, least + inter.value],
    cutsSessions: options.get("on-marked-down")?.text === "shutdown-sessions",
    question: [...protocols, ...rules, ...options.all("port").slice(-1)]
      .flatMap(({ key, words }) => [key, ...words])
      .join(" "),
  };
}
