import type { Tree } from "../../input/source/tree.js";
import { getOrCompute } from "../../kernel/remembered.js";
import { normalizeLabel } from "./labels.js";
import type { Table } from "./table.js";

const OF_OUTAGES = /incident|outage|downtime|maintenance/i;
const DEEPEST = 3;
const MOST_COLUMNS = 200;
/** A Statuspage list ends after 50 entries in the public API, and after 100 in the authenticated one. */
const PAGE_SIZES = [50, 100];
const TOTAL = /^total(count|entries|results|items)?$/;
const HAS_MORE = /^(more|hasmore|hasnext(page)?|truncated|next(page|cursor|pagetoken|token|url)?)$/;

const isRecord = ({ entries }: Tree): boolean => entries.length > 0;

/**
 * Converts the lists in JSON or YAML documents to tables. If some are named "incidents" or similar, only those are
 * used, as one table.
 */
export function tablesOfRecords(file: string, documents: readonly Tree[]): Table[] {
  const lists = documents.flatMap((document) => listsIn(document, DEEPEST));
  const named = lists.filter(({ key }) => key === "" || OF_OUTAGES.test(key));
  const meant = named.flatMap(({ key, items }) =>
    items.filter(isRecord).map((item) => ({ item, isPlanned: /maintenance/i.test(key) })),
  );
  // Otherwise try one record per line, any list, or a mapping of records.
  const others = [documents, ...lists.map(({ items }) => items), documents[0]?.entries ?? []]
    .map((items) => items.filter(isRecord).map((item) => ({ item, isPlanned: false })))
    .filter(({ length }) => length > 0);
  const isOfOutages = meant.length > 0 || (named.length > 0 && documents.length === 1);
  return (isOfOutages ? [meant] : others).map((records) => tableOf(file, records, documents));
}

function listsIn(tree: Tree, depth: number): Tree[] {
  if (!isRecord(tree)) return tree.exists && tree.text === undefined ? [tree] : [];
  return depth === 0 ? [] : tree.entries.flatMap((entry) => listsIn(entry, depth - 1));
}

function tableOf(
  file: string,
  records: readonly { item: Tree; isPlanned: boolean }[],
  documents: readonly Tree[],
): Table {
  // `ImportedService` in one record and `service` in the next are one column.
  const spellings = new Map<string, string>();
  const unify = (name: string): string => {
    const key = name.toLowerCase();
    return getOrCompute(spellings, key, () => name);
  };
  const fields = records.map(({ item, isPlanned }) => {
    const own = new Map(
      item.entries.flatMap((entry) => fieldsOf(entry, entry.key, DEEPEST)).map(([name, value]) => [unify(name), value]),
    );
    return isPlanned ? own.set(unify("planned"), "yes") : own;
  });
  const names = [...new Set(fields.flatMap((one) => [...one.keys()]))].slice(0, MOST_COLUMNS);
  const isStatuspage = names.includes("incident_updates");
  return {
    file,
    kind: isStatuspage ? "Statuspage" : "a list",
    names,
    rows: fields.map((one, i) => ({ cells: names.map((name) => one.get(name) ?? ""), line: records[i]!.item.at.line })),
    notes: [],
    page: findPage(
      documents,
      records.length,
      isStatuspage || ["impact", "resolved_at"].every((one) => names.includes(one)),
    ),
    origin: documents[0]?.get("page", "id").text ?? fields[0]?.get("page_id"),
  };
}

/** Detects that a list is one page of a longer one: by a total, by a pointer to the next page, or by Statuspage's page size. */
function findPage(documents: readonly Tree[], count: number, isStatuspage: boolean): Table["page"] {
  // If a file holds several pages, the last says whether more follow.
  const root = documents.at(-1);
  const isEnvelope = root?.entries.some(({ items }) => items.some(isRecord)) && documents.length < count;
  const fields = (isEnvelope ? root!.entries : []).flatMap((entry) =>
    /^(meta|pagination|paging|links)/i.test(entry.key) ? entry.entries : [entry],
  );
  const find = (name: RegExp): string | undefined => fields.find(({ key }) => name.test(normalizeLabel(key)))?.text;
  const total = Number(find(TOTAL));
  if (total > count) return { reason: `holds ${count} of ${total} entries`, total };
  if (!/^(|false|0)$/i.test(find(HAS_MORE) ?? "")) return { reason: "says that more pages follow" };
  if (isStatuspage && PAGE_SIZES.includes(count) && total !== count)
    return {
      reason: `holds only the newest ${count} entries, as Statuspage cuts its lists off there`,
      isNewestFirst: true,
    };
  return undefined;
}

/** Flattens a record into dotted paths and values. A list becomes the names in it, one per line. */
function fieldsOf(tree: Tree, path: string, depth: number): [string, string][] {
  if (isRecord(tree))
    return depth === 1 ? [] : tree.entries.flatMap((entry) => fieldsOf(entry, `${path}.${entry.key}`, depth - 1));
  const names = tree.items.flatMap((item) => item.text ?? item.get("name").text ?? item.get("title").text ?? []);
  return [[path, tree.text?.trim() ?? names.join("\n")]];
}
