// Turns the forms in a link of versions 1 to 4 into the question that gives the same answers.
import { USUAL_ARCHITECTURES } from "../../../architectures/commonChoices.js";
import { InputError } from "../../../input/diagnostics/inputError.js";
import { parseYaml } from "../../../input/yaml/parseYaml.js";
import { isExampleScenario } from "../../examples.js";
import type { Form } from "../../forms/field.js";
import type { TableFile } from "../../forms/tableFile.js";
import { USUAL_HEADERS } from "../../forms/tierCells.js";
import type { View } from "../../forms/views.js";
import type { OlderForms } from "../../linkMigrations.js";
import type { ShareLinkState } from "../../shareLink.js";
import type { Work } from "../tables/changeTables.js";
import { setKeys } from "./keys.js";
import { chooseView, editQuestion } from "./showQuestion.js";

type Part<Name extends keyof OlderForms> = NonNullable<OlderForms[Name]>;

const omit = (form: Form, ...names: string[]): Form =>
  Object.fromEntries(Object.entries(form).filter(([name, text]) => text.trim() !== "" && !names.includes(name)));

/** Enters fields in a view, and returns the question. */
type Fill = (question: string, view: View, form: Form) => string;

/** A field whose value cannot be written into a question. The page shows it, with the reason. */
interface RefusedField {
  readonly view: View;
  readonly values: Form;
}

/** Creates the function that enters fields. It adds those that it cannot write to a list, so that the others still open. */
function createFill(refused: RefusedField[]): Fill {
  const enter: Fill = (question, view, values) => {
    try {
      return editQuestion(question, view, values);
    } catch (error) {
      const fields = Object.entries(values);
      if (!(error instanceof InputError) || fields.length === 0) throw error;
      if (fields.length > 1)
        return fields.reduce((text, [name, value]) => enter(text, view, { [name]: value }), question);
      refused.push({ view, values });
      return question;
    }
  };
  return (question, view, form) => enter(chooseView(question, view), view, omit(form));
}

/** The fields of architectures, which scenarios did not take. */
const WORK_FIELDS = ["arch", "services", "state", "safeguards", "waive"];
/** The fields that were set in each scenario. */
const DESIGN_FIELDS = ["mtbf", "failover-time"];

function addComparison(question: string, { form, scenarios }: Part<"compare">, fill: Fill): string {
  if (!scenarios) {
    const { arch = USUAL_ARCHITECTURES.join(), safeguards = "", services = "1" } = omit(form);
    const listed = editQuestion(question, "architectures", { arch, safeguards, services });
    return fill(listed, "architectures", omit(form, "arch", "safeguards", "services"));
  }
  const ofDesign = ([name]: [string, string]): boolean => DESIGN_FIELDS.includes(name) || name.startsWith("set:");
  const own = Object.fromEntries(Object.entries(omit(form)).filter(ofDesign));
  const designs = scenarios.map((text) => parseYaml(editQuestion(text, "designs", own), "").data ?? {});
  return fill(
    setKeys(question, { "compare.designs": designs }),
    "designs",
    omit(form, ...WORK_FIELDS, ...Object.keys(own)),
  );
}

/** The names of the files are not known. The page asks for these, and takes any file of their kind. */
const nameInventory = (hadFiles: boolean | undefined, example: string): string =>
  hadFiles ? "inventory.csv" : example;

function addSite(question: string, { site = {}, tiers, hadFiles }: Part<"decide">, fill: Fill): Work {
  const roles = ["tier", ...Object.keys(USUAL_HEADERS.tiers)].filter(
    (role) => !role.startsWith("ransomware") || tiers?.some((row) => row[role]?.trim()),
  );
  const header = roles.map((role) => USUAL_HEADERS.tiers[role] ?? "Tier");
  const cells = [header, ...(tiers ?? []).map((row) => roles.map((role) => row[role] ?? ""))];
  const files: TableFile[] = cells.length > 1 ? [{ id: JSON.stringify(cells), name: "tiers.csv", cells }] : [];
  const named = setKeys(question, {
    "tables.inventory": nameInventory(hadFiles, "example-site.csv"),
    "tables.tiers": tiers || hadFiles ? files[0]?.name : "example-tiers.csv",
  });
  return { question: fill(named, "site", site), files };
}

const EXAMPLE_MODELS = ["small", "medium", "dense"];

/** The field `host` held the index of a quote, or "typed". Without it, any part of a typed host ruled out the quotes. */
function addInventory(question: string, form: Form, hadFiles: boolean | undefined, fill: Fill): string {
  const { host, cores, memory, price } = omit(form);
  const isTyped = host === "typed" || (form.host === undefined && (cores ?? memory ?? price) !== undefined);
  const hasQuotes = !isTyped && !hadFiles;
  const named = setKeys(question, {
    "tables.inventory": nameInventory(hadFiles, "example-vms.csv"),
    "tables.quotes": hasQuotes ? "example-quotes.csv" : undefined,
    "tables.model": hasQuotes ? EXAMPLE_MODELS[Number(host)] : undefined,
  });
  return fill(named, "inventory", omit(form, "host", ...(isTyped ? [] : ["cores", "memory", "price"])));
}

/** Its availability was its own, and it looked five years ahead. */
function addLoad(question: string, form: Form, hadFiles: boolean | undefined, fill: Fill): string {
  const { demand, availability, "capacity-per-node": perNode, horizon = "5y" } = omit(form);
  const named = setKeys(question, {
    "tables.load": hadFiles && !demand ? "load.csv" : undefined,
    "capacity.demand": demand,
    "capacity.capacityPerNode": perNode,
    "capacity.availability": availability,
  });
  return fill(named, "load", { ...omit(form, "host", "memory", "availability"), horizon });
}

function addPurchase(question: string, { inventory, load, shows, hadFiles }: Part<"buy">, fill: Fill): string {
  const view = shows ?? (load ? "load" : "inventory");
  const isStated = inventory && (view === "inventory" || Object.keys(inventory).length > 0);
  const withVms = isStated ? addInventory(question, inventory, hadFiles, fill) : question;
  return chooseView(load ? addLoad(withVms, load, hadFiles, fill) : withVms, view);
}

/**
 * Returns the question of an older link. A scenario that stands alone is the question.
 * @throws InputError
 */
export function convertOlderLink({
  setting,
  compare,
  decide,
  buy,
}: ShareLinkState): Work & { refused: RefusedField[] } {
  const refused: RefusedField[] = [];
  const fill = createFill(refused);
  if (!compare && !decide && !buy)
    return { question: setting && !isExampleScenario(setting.scenario) ? setting.scenario : "", files: [], refused };
  const service = decide?.service ? fill(decide.needs ?? "", "service", decide.service) : "";
  const { question, files } = decide?.site ? addSite(service, decide, fill) : { question: service, files: [] };
  const compared = compare ? addComparison(question, compare, fill) : question;
  return { question: buy ? addPurchase(compared, buy, fill) : compared, files, refused };
}
