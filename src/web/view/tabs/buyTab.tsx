import type { HostQuote } from "../../../importers/inventory/inventoryTypes.js";
import { formatMoneyAmount } from "../../../input/format/numbers.js";
import type { QuestionTables } from "../../../jobs/question/questionTables.js";
import type { ShownQuestion } from "../../engine/question/showQuestion.js";
import { isExampleFile } from "../../forms/exampleTables.js";
import type { Field } from "../../forms/field.js";
import { FIELDS_OF_VIEWS, HOST_FIELDS } from "../../forms/jobFields.js";
import { formatQuotedHost } from "../../forms/quotedHost.js";
import { shownQuestion } from "../../state/question.js";
import { tableJobs } from "../../state/tableJobs.js";
import { reading } from "../../state/tables.js";
import { listClusterField } from "../parts/clusterField.js";
import { ViewSwitch } from "../parts/formFields.js";
import { JobLayout, Loading } from "../parts/jobLayout.js";
import { ReadFiles } from "../parts/readFiles.js";
import { TableFiles } from "../parts/tableFiles.js";

const describeQuote = ({ name, price }: HostQuote): string =>
  `${name}, ${formatMoneyAmount(price.amount, price.currency)}`;

const isPartOfHost = ({ name }: Field): boolean => HOST_FIELDS.some((part) => part.name === name);

/** Beside quotes, a typed host is one more to compare. A chosen quote is the only one. */
function listInventoryFields({ form }: ShownQuestion, { inventory, quotes }: Partial<QuestionTables>): Field[] {
  const hasHosts = inventory?.clusters.some(({ hosts }) => hosts.length > 0);
  const options = quotes?.map((quote) => [quote.name, describeQuote(quote)] as const);
  const own = FIELDS_OF_VIEWS.inventory.flatMap((field): Field[] => {
    if (!isPartOfHost(field)) return [field];
    if (form.model) return [];
    return [
      { ...field, ...(options ? { isFolded: true } : hasHosts && field.name !== "price" && { hint: "as today" }) },
    ];
  });
  const model: Field[] = options
    ? [{ name: "model", label: "Host model", options: [["", "The cheapest"], ...options] }]
    : [];
  return [...listClusterField(inventory), ...model, ...own];
}

/** A load takes one model of host, which a quote of the user's can describe. */
function listLoadFields({ form, tables }: ShownQuestion, { history, quotes = [] }: Partial<QuestionTables>): Field[] {
  const areOwn = tables.some(({ role, paths }) => role === "quotes" && !paths.some(isExampleFile));
  const options = (areOwn ? quotes : []).flatMap((quote) => {
    const host = formatQuotedHost(quote);
    return host ? [[host, describeQuote(quote)] as const] : [];
  });
  const own = FIELDS_OF_VIEWS.load
    .filter(
      (field) => !(form.models && options.length > 0 && isPartOfHost(field)) && !(history && field.name === "demand"),
    )
    .map((field) => (history && field.name === "growth" ? { ...field, hint: "from the file" } : field));
  const model: Field = { name: "models", label: "Host model", options: [["", "None of the quotes"], ...options] };
  return options.length > 0 ? [model, ...own] : own;
}

const HINTS = {
  inventory: "Open or drop RVTools, Live Optics or a CSV of VMs, and a file of quotes from each vendor.",
  load: "Open or drop a history of load, and quotes.",
};

export function BuyTab() {
  const shown = shownQuestion.value;
  if (!shown) return <Loading />;
  const view = shown.view === "load" ? "load" : "inventory";
  const tables = reading.result.value?.tables ?? {};
  return (
    <JobLayout
      key={view}
      name="purchase"
      shown={shown}
      job={tableJobs[view]}
      fields={(view === "load" ? listLoadFields : listInventoryFields)(shown, tables)}
      waiting="Sizing the hosts…"
      inputs={
        <>
          <ViewSwitch labels={{ inventory: "For VMs", load: "For a load" }} />
          <TableFiles hint={HINTS[view]} />
        </>
      }
      below={<ReadFiles />}
    />
  );
}
