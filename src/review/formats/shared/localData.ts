import type { LocatedConfigEntry } from "../../../input/configFiles/configFileText.js";

/** Finds the environment variable by which an application keeps its data in a SQLite file. */
export function findSqliteSetting(variables: readonly LocatedConfigEntry[]): LocatedConfigEntry | undefined {
  const setting = variables.find(({ key, text = "" }) =>
    /sqlite/i.test(key)
      ? !/^(?:|false|no|off|0)$/i.test(text)
      : /^(?:jdbc:)?sqlite|\.sqlite3?$/i.test(text) || (/^(?:DB|DATABASE)_/.test(key) && /^\.?\/.*\.db$/.test(text)),
  );
  // Charts often leave the path of the SQLite file set when another database is selected.
  const hasServer = variables.some(
    ({ key, text = "" }) => /db|database/i.test(key) && /^(?:jdbc:)?(?:postgres|pgsql|mysql|mariadb)/i.test(text),
  );
  return hasServer || setting?.text?.includes(":memory:") ? undefined : setting;
}

export const MOVE_SQLITE = "its SQLite database to a database server";
