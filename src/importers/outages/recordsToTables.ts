import type { YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { toLabelComparisonKey } from "./normalizeLabels.js";
import type { OutageTable } from "./parseTable.js";

const OUTAGE_LIST_KEY = /incident|outage|downtime|maintenance/i;
const MAX_DEPTH = 3;
const MAX_COLUMNS = 200;
/** A Statuspage list ends after 50 entries in the public API, and after 100 in the authenticated one. */
const PAGE_SIZES = [50, 100];
const TOTAL = /^total(count|entries|results|items)?$/;
const HAS_MORE = /^(more|hasmore|hasnext(page)?|truncated|next(page|cursor|pagetoken|token|url)?)$/;

const isRecord = ({ entries }: YamlConfigNode): boolean => entries.length > 0;

/**
 * Converts the lists in JSON or YAML documents to tables. If some are named "incidents" or similar, only those are
 * used, as one table.
 */
export function jsonRecordsToOutageTables(file: string, documents: readonly YamlConfigNode[]): OutageTable[] {
  const lists = documents.flatMap((document) => findLists(document, MAX_DEPTH));
  const named = lists.filter(({ key }) => key === "" || OUTAGE_LIST_KEY.test(key));
  const outages = named.flatMap(({ key, items }) =>
    items.filter(isRecord).map((item) => ({ item, isPlanned: /maintenance/i.test(key) })),
  );
  // Otherwise try one record per line, any list, or a mapping of records.
  const others = [documents, ...lists.map(({ items }) => items), documents[0]?.entries ?? []]
    .map((items) => items.filter(isRecord).map((item) => ({ item, isPlanned: false })))
    .filter(({ length }) => length > 0);
  const hasOutageList = outages.length > 0 || (named.length > 0 && documents.length === 1);
  return (hasOutageList ? [outages] : others).map((records) => buildTable(file, records, documents));
}

function findLists(tree: YamlConfigNode, depth: number): YamlConfigNode[] {
  if (!isRecord(tree)) return tree.exists && tree.text === undefined ? [tree] : [];
  return depth === 0 ? [] : tree.entries.flatMap((entry) => findLists(entry, depth - 1));
}

function buildTable(
  file: string,
  records: readonly { item: YamlConfigNode; isPlanned: boolean }[],
  documents: readonly YamlConfigNode[],
): OutageTable {
  // `Service` in one record and `service` in the next are one column.
  const spellings = new Map<string, string>();
  const unify = (name: string): string => {
    const key = name.toLowerCase();
    return getOrCompute(spellings, key, () => name);
  };
  const fields = records.map(({ item, isPlanned }) => {
    const record = new Map(
      item.entries
        .flatMap((entry) => flattenFields(entry, entry.key, MAX_DEPTH))
        .map(([name, value]) => [unify(name), value]),
    );
    return isPlanned ? record.set(unify("planned"), "yes") : record;
  });
  const header = [...new Set(fields.flatMap((item) => [...item.keys()]))].slice(0, MAX_COLUMNS);
  const isStatuspage = header.includes("incident_updates");
  return {
    file,
    kind: isStatuspage ? "Statuspage" : "a list",
    header,
    rows: fields.map((item, i) => ({
      cells: header.map((name) => item.get(name) ?? ""),
      line: records[i]!.item.at.line,
    })),
    notes: [],
    page: findPage(
      documents,
      records.length,
      isStatuspage || ["impact", "resolved_at"].every((item) => header.includes(item)),
    ),
    origin: documents[0]?.get("page", "id").text ?? fields[0]?.get("page_id"),
  };
}

/**
 * Detects that a list is one page of a longer one: by a total, by a pointer to the next page, or by Statuspage's page
 * size.
 */
function findPage(documents: readonly YamlConfigNode[], count: number, isStatuspage: boolean): OutageTable["page"] {
  // If a file holds several pages, the last says whether more follow.
  const root = documents.at(-1);
  const isEnvelope = root?.entries.some(({ items }) => items.some(isRecord)) && documents.length < count;
  const fields = (isEnvelope ? root!.entries : []).flatMap((entry) =>
    /^(meta|pagination|paging|links)/i.test(entry.key) ? entry.entries : [entry],
  );
  const find = (name: RegExp): string | undefined =>
    fields.find(({ key }) => name.test(toLabelComparisonKey(key)))?.text;
  const total = Number(find(TOTAL));
  if (total > count) return { reason: `contains only ${count} of ${total} entries`, total };
  if (!/^(|false|0)$/i.test(find(HAS_MORE) ?? "")) return { reason: "is one page of a longer list" };
  if (isStatuspage && PAGE_SIZES.includes(count) && total !== count)
    return {
      reason: `contains only the newest ${count} entries (the Statuspage limit)`,
      isNewestFirst: true,
    };
  return undefined;
}

/** Flattens a record into dotted paths and values. A list becomes the names in it, one per line. */
function flattenFields(tree: YamlConfigNode, path: string, depth: number): [string, string][] {
  if (isRecord(tree))
    return depth === 1 ? [] : tree.entries.flatMap((entry) => flattenFields(entry, `${path}.${entry.key}`, depth - 1));
  const names = tree.items.flatMap((item) => item.text ?? item.get("name").text ?? item.get("title").text ?? []);
  return [[path, tree.text?.trim() ?? names.join("\n")]];
}
