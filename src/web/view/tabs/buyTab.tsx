import { formatMoneyAmount } from "../../../input/format/numbers.js";
import type { Field } from "../../forms/field.js";
import { HOST_FIELDS, INVENTORY_FIELDS, LOAD_FIELDS, LOAD_UNIT } from "../../forms/jobFields.js";
import {
  buyForms,
  buySubject,
  buyTables,
  chosenCluster,
  hostModel,
  MODEL,
  openPurchaseFiles,
  purchases,
  showPurchaseExample,
} from "../../state/buyState.js";
import { FormFields, SubjectSwitch } from "../parts/formFields.js";
import { JobLayout } from "../parts/jobLayout.js";
import { FilePicker, ReadFiles } from "../parts/tableFiles.js";

/** Lists the fields for the model of host: the choice among quotes, if there are any, and a host to describe. */
function listHostFields(isLoad: boolean): Field[] {
  const subject = buyTables.reading.result.value?.tables.subject;
  const hasHosts = subject?.kind === "inventory" && subject.clusters.some(({ hosts }) => hosts.length > 0);
  const quotes =
    (isLoad && !buyTables.hasOwnFiles.value ? undefined : buyTables.reading.result.value?.tables.quotes) ?? [];
  const model = hostModel.value;
  const options = [
    ...(isLoad ? [] : [[model === "typed" ? "cheapest" : "", "The cheapest quote"] as const]),
    ...quotes.map(
      ({ name, price }, i) => [`${i}`, `${name}, ${formatMoneyAmount(price.amount, price.currency)}`] as const,
    ),
    [model === "typed" ? (buyForms[buySubject.value].value[MODEL] ?? "") : "typed", "Another model"] as const,
  ];
  const typed = isLoad
    ? [HOST_FIELDS[2], { ...HOST_FIELDS[0], isFolded: true as const }]
    : HOST_FIELDS.map((field) => (field.name === "price" || !hasHosts ? field : { ...field, hint: "as today" }));
  return [...(quotes[0] ? [{ name: MODEL, label: "Host model", options }] : []), ...(model === "typed" ? typed : [])];
}

export function BuyTab() {
  const subject = buySubject.value;
  const isLoad = subject === "load";
  const read = buyTables.reading.result.value?.tables.subject;
  const own = isLoad
    ? LOAD_FIELDS.map((field) =>
        read?.kind === "load" && ["demand", "growth"].includes(field.name)
          ? { ...field, hint: "from the file" }
          : field,
      )
    : INVENTORY_FIELDS;
  const fields = [...own, ...listHostFields(isLoad)];
  const isHeld = buyTables.files.value.some(({ held }) => held?.contents.kind === "subject");
  const job = purchases[subject];
  return (
    <JobLayout
      key={subject}
      name="purchase"
      {...{ job, fields }}
      form={buyForms[subject]}
      waiting="Sizing the hosts…"
      tables={buyTables}
      hidesExampleTables={isLoad}
      lacks={
        !isLoad && !buyTables.isBusy.value && read?.kind !== "inventory" && "Drop an inventory here to see what to buy."
      }
      inputs={
        <>
          <SubjectSwitch subject={buySubject} labels={{ inventory: "For VMs", load: "For a load" }} />
          <FilePicker
            tables={buyTables}
            hint={
              isLoad
                ? "Or drop a history of load, with quotes."
                : "Or drop RVTools, Live Optics or a CSV of VMs, with quotes."
            }
            hidesExample={isLoad}
            onOpen={openPurchaseFiles}
            onExample={showPurchaseExample}
          />
          {!isLoad && read?.kind === "inventory" && read.clusters[1] && (
            <Choice
              field={{
                ...{ name: "cluster", label: "Cluster" },
                options: [["", "All"], ...read.clusters.map(({ name }) => [name, name] as const)],
              }}
              value={chosenCluster}
            />
          )}
          {buyTables.hasOwnFiles.value && !isHeld && (isLoad || !read) && (
            <Choice field={LOAD_UNIT} value={buyTables.loadUnit} />
          )}
          <FormFields fields={fields} form={buyForms[subject]} problems={job.problems.value} />
        </>
      }
      below={
        <ReadFiles
          tables={buyTables}
          kinds={{ subject: "VMs, hosts or load", quotes: "quotes" }}
          hidesExample={isLoad}
        />
      }
    />
  );
}

/** Shows a list whose choice concerns the open files, and is therefore no part of the form that a link carries. */
const Choice = ({ field: { name, label, options }, value }: { field: Field; value: { value: string } }) => (
  <div class="field list">
    <label for={`field-${name}`}>{label}</label>
    <select
      id={`field-${name}`}
      value={options!.some(([option]) => option === value.value) ? value.value : ""}
      onChange={({ currentTarget }) => (value.value = currentTarget.value)}
    >
      {options!.map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </select>
  </div>
);
