import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";
import { unique } from "../../../kernel/collections.js";
import { MAX_ADDRESS_VALUE_LENGTH } from "../../catalog/addresses.js";

/** Lists the numbers that could be ports in a container's commands, and in its variables such as PORT or LISTEN_ADDR. */
export const listMentionedPorts = (
  commands: readonly (string | undefined)[],
  variables: readonly Pick<LocatedConfigEntry, "key" | "text">[],
): string[] =>
  unique(
    [
      ...commands,
      ...variables.filter(({ key }) => /(?:^|_)(?:PORTS?|LISTEN|BIND)(?:_|$)/i.test(key)).map(({ text }) => text),
    ].flatMap((text = "") => text.slice(0, MAX_ADDRESS_VALUE_LENGTH).match(/\b\d{2,5}\b/g) ?? []),
  );
