// Recognizes a table that gives its sizes only as the instance types of a cloud.

import { UnparsableFileError } from "../../input/configFiles/configFileText.js";
import { quoteValueForMessage } from "../../input/diagnostics/inputProblem.js";
import { formatColumnIndex, isNumericCell, toColumn } from "../tables/columns.js";
import type { Sheet } from "../tables/sheets.js";

/** As Azure, AWS and Google Cloud name them: Standard_D4s_v5, m6i.2xlarge and n2-standard-8. */
const INSTANCE_TYPE =
  /^(?:(?:standard|basic)_[a-z]+\d\w*|[a-z]+\d+[a-z]*_v\d|(?:[a-z]+\.)?[a-z]+\d[a-z\d-]*\.(?:nano|micro|tiny|small|medium|\d*x?large|metal\S*)|[a-z]\d[a-z]?-(?:standard|high\w+|custom|micro|small|medium)(?:-\w+)*)$/i;
/** Under these headers, any name is one. */
const TYPE_KEY = /^(?:(?:instance|machine)(?:type|size|class)|(?:vm|tshirt)?size|servertype|flavou?r|shape)$/;
const SAMPLE_ROWS = 40;

/** @throws UnparsableFileError if a column of a sheet holds instance types. Call it only if the sizes are missing. */
export function rejectInstanceTypes(sheets: readonly Sheet[]): void {
  for (const { file, rows } of sheets)
    for (const [at, { cells }] of rows.slice(1, SAMPLE_ROWS).entries()) {
      const above = rows[at]!.cells;
      const index = cells.findIndex(
        (cell, i) =>
          INSTANCE_TYPE.test(String(cell)) ||
          (cell !== "" && !isNumericCell(cell) && TYPE_KEY.test(toColumn(above[i] ?? "", i).key)),
      );
      if (index >= 0)
        throw new UnparsableFileError(
          { file },
          `gives its sizes as instance types, such as ${quoteValueForMessage(cells[index])} in column ${formatColumnIndex(index)}, which hasim does not look up; add the columns "vCPUs" and "Memory (GB)"`,
        );
    }
}
