import { strToU8, zipSync } from "fflate";

/** The code of a number format, or the id of a built-in one. */
type Format = string | number;
/** A number with a format, an error such as `#REF!`, or a formula that was never calculated. */
type RichCell = { value: number; format: Format } | { error: string } | { formula: string };
export type Rows = readonly (readonly (string | number | RichCell)[])[];

/** A sheet with merged or hidden parts. */
interface RichSheet {
  readonly rows: Rows | string;
  readonly state?: "hidden" | "veryHidden";
  /** Ranges such as "A2:A5". */
  readonly merges?: readonly string[];
  /** Counted from 1, like `SheetRow.line`. */
  readonly hiddenLines?: readonly number[];
  /** Counted from 0, like `Column.index`. */
  readonly hiddenColumns?: readonly number[];
}

const escapeXml = (text: string) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

function formatCell(cell: Rows[0][0], address: string, formats: Format[]): string {
  if (typeof cell === "number") return `<c r="${address}"><v>${cell}</v></c>`;
  if (typeof cell === "string") return `<c r="${address}" t="inlineStr"><is><t>${escapeXml(cell)}</t></is></c>`;
  if ("error" in cell) return `<c r="${address}" t="e"><v>${cell.error}</v></c>`;
  if ("formula" in cell) return `<c r="${address}"><f>${cell.formula}</f></c>`;
  const style = formats.indexOf(cell.format) + 1 || formats.push(cell.format);
  return `<c r="${address}" s="${style}"><v>${cell.value}</v></c>`;
}

function formatStyles(formats: Format[]): string {
  const codes = formats.map((code, i) =>
    typeof code === "string" ? `<numFmt numFmtId="${164 + i}" formatCode="${escapeXml(code)}"/>` : "",
  );
  const styles = formats.map((format, i) => `<xf numFmtId="${typeof format === "string" ? 164 + i : format}"/>`);
  return `<styleSheet><numFmts>${codes.join("")}</numFmts><cellXfs><xf numFmtId="0"/>${styles.join("")}</cellXfs></styleSheet>`;
}

const formatRows = (rows: Rows, hiddenLines: ReadonlySet<number>, formats: Format[]): string =>
  rows
    .map((cells, i) => {
      const row = cells.map((value, j) => formatCell(value, `${String.fromCharCode(65 + j)}${i + 1}`, formats));
      return `<row r="${i + 1}"${hiddenLines.has(i + 1) ? ' hidden="1"' : ""}>${row.join("")}</row>`;
    })
    .join("");

function formatSheet({ rows, merges = [], hiddenLines, hiddenColumns = [] }: RichSheet, formats: Format[]): string {
  const columns = hiddenColumns.map((i) => `<col min="${i + 1}" max="${i + 1}" hidden="1"/>`).join("");
  const data = typeof rows === "string" ? rows : formatRows(rows, new Set(hiddenLines), formats);
  const ranges = merges.map((range) => `<mergeCell ref="${range}"/>`).join("");
  return `<worksheet>${columns && `<cols>${columns}</cols>`}<sheetData>${data}</sheetData>${ranges && `<mergeCells>${ranges}</mergeCells>`}</worksheet>`;
}

/** Writes an .xlsx workbook. A sheet is given as rows of up to 26 cells, or as their XML. */
export function createWorkbook(
  sheets: Readonly<Record<string, Rows | string | RichSheet>>,
  { date1904 = false } = {},
): Uint8Array {
  const names = Object.keys(sheets);
  const contents = Object.values(sheets).map(
    (sheet): RichSheet => (typeof sheet === "object" && "rows" in sheet ? sheet : { rows: sheet }),
  );
  const schema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
  const listed = names.map(
    (name, i) =>
      `<sheet name="${escapeXml(name)}" state="${contents[i]!.state ?? "visible"}" sheetId="${i + 1}" r:id="rId${i}"/>`,
  );
  const links = names.map(
    (_, i) => `<Relationship Id="rId${i}" Type="${schema}/worksheet" Target="worksheets/${i}.xml"/>`,
  );
  const formats: Format[] = [];
  const parts = {
    "xl/workbook.xml": `<workbook xmlns:r="${schema}"><workbookPr date1904="${Number(date1904)}"/><sheets>${listed.join("")}</sheets></workbook>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${links.join("")}</Relationships>`,
    ...Object.fromEntries(contents.map((sheet, i) => [`xl/worksheets/${i}.xml`, formatSheet(sheet, formats)])),
    "xl/styles.xml": formatStyles(formats),
  };
  return zipSync(Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)])));
}

/** An export of RVTools: 24 running VMs of 4 vCPUs and 32 GiB, on 3 hosts of 16 cores and 512 GiB. */
export const RVTOOLS_SHEETS = {
  vInfo: [
    ["VM", "Powerstate", "Template", "CPUs", "Memory", "Disks", "Provisioned MiB", "In Use MiB", "Cluster", "Host"],
    ...Array.from({ length: 24 }, (_, i) => [
      `payroll-${i}`,
      "poweredOn",
      "False",
      4,
      32768,
      1,
      9000,
      2048,
      "Prod",
      "esx-1",
    ]),
    ["retired", "poweredOff", "False", 2, 4096, 1, 9000, 100, "Prod", "esx-2"],
    ["golden", "poweredOff", "True", 2, 4096, 1, 9000, 100, "Prod", "esx-2"],
  ],
  vHost: [
    ["Host", "Cluster", "Speed", "# CPU", "Cores per CPU", "# Cores", "# Memory", "# vCPUs", "vRAM"],
    ...[1, 2, 3].map((i) => [`esx-${i}`, "Prod", 2000, 2, 8, 16, 524288, 32, 1000]),
  ],
} satisfies Record<string, Rows>;
