import { UnparsableFileError } from "../../../input/configFiles/configFileText.js";
import type { ConfigFileImporter } from "../../model/importerInterface.js";

const SAMPLE_LENGTH = 20_000;
const INCIDENT_LIST_KEY =
  /"(dailyMinutesDown|incidents|outages|scheduled_maintenances|(resolved|closed|ended)_?(at|on))"\s*:|"(start|begin)\w*"\s*:\s*"\d{4}-/i;
const PROMETHEUS = /"(resultType|errorType)"\s*:|"values"\s*:\s*\[\s*\[\s*1\d{9}/;
const DATE =
  /(?<![\d.])(\d{4}([/.-])\d\d?\2\d\d?|\d\d?([/.-])\d\d?\3\d{4}|\d\d?\/\d\d?\/\d\d|1\d{9}|\d[ -][a-z]{3,9}[ -]\d{4})(?![\d.])|[a-z]{3} \d\d?, \d{4}/i;
/** Matches a comment or a setting, even if it contains dates. */
const NOT_A_ROW = /^\s*(#|$|["'{ -]*[a-z][\w.-]*["']?\s*[:=])/i;

/** Recognizes an outage history only to tell the user which commands take it, since it describes no cluster. */
export const outageHistoryFileDetector: ConfigFileImporter = {
  name: "outage history",
  files: "Statuspage, Upptime, Prometheus, lists and tables of incidents",
  extracts: "no cluster settings; use these files with `hasim fit` and `--history`",
  recognizes({ text }) {
    const top = text.slice(0, SAMPLE_LENGTH);
    if (/^\s*(\{|\[\s*\{)/.test(top)) return INCIDENT_LIST_KEY.test(top) || PROMETHEUS.test(top);
    if (/^(outages|incidents):\s*\n\s*- /m.test(top)) return true;
    const lines = top.match(/^(?!#).*\S.*/gm) ?? [];
    const inTable = lines.filter((line) => line.startsWith("|"));
    const rows = inTable.length > 2 ? inTable : lines;
    const dated = rows.filter((line) => !NOT_A_ROW.test(line) && DATE.test(line));
    return dated.length > 0 && 3 * dated.length >= rows.length;
  },
  parse([source]) {
    const file = /^[\w./-]+$/.test(source!.file) ? source!.file : "FILE";
    const message = `looks like an outage history, not a cluster config file. To compare a model with it, use hasim run SCENARIO --history ${file}. For a history of load, use hasim capacity`;
    throw new UnparsableFileError(source!, message, `hasim fit ${file}`);
  },
};
