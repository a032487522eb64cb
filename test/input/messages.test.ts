import { expect, it } from "vitest";
import { loadPresetCatalog } from "../../src/api/presetCatalog.js";
import { columnChoice } from "../../src/importers/tables/columnChoices.js";
import { escapeControlCharsDeep } from "../../src/input/diagnostics/escapeControlChars.js";
import { joinMessages } from "../../src/input/format/messages/combineMessages.js";
import { advice, flag, flagAside, forTerminal, say, setFlag, toText } from "../../src/input/format/messages/message.js";
import { toProblemText } from "../../src/input/format/messages/problemText.js";
import { restoreMessages, storeMessages } from "../../src/input/format/messages/storedMessages.js";
import { wordMessage } from "../../src/input/format/messages/wordMessage.js";
import { redactSecretsInProblems } from "../../src/scenario/redactSecretsInErrors.js";
import { wordForPage } from "../../src/web/forms/wordForPage.js";

const FIELDS = [
  { name: "zones", label: "Zones" },
  { name: "columns", label: "Columns" },
  { name: "prices", label: "Prices", options: [["cloud", "Cloud"]] },
] as const;

const FULL = say`It is full.${advice` To fix that, ${setFlag("--zones", 3)}.`}`;

it.each([
  [FULL, "It is full. To fix that, use --zones 3.", "It is full. To fix that, set “Zones” to 3.", "It is full."],
  [say`4 per core${flagAside("--overcommit")}.`, "4 per core (--overcommit).", "4 per core.", "4 per core."],
  [say`${flag("--data-size")} is unused`, "--data-size is unused", "“data size” is unused", "“data size” is unused"],
  [advice`${setFlag("--prices", "cloud", "Use")}.`, "Use --prices cloud.", "Set “Prices” to “Cloud”.", ""],
  [advice`${setFlag("--prices", "mine")}`, "use --prices mine", "", ""],
  [advice`${flag("--zones")} or ${flag("--racks")}`, "--zones or --racks", "", ""],
  [say`for ${forTerminal("hasim plan", "a plan")}`, "for hasim plan", "for a plan", "for a plan"],
  [
    advice`use ${columnChoice("memory", "RAM", "MB")}`,
    "use --columns memory='RAM (MB)'",
    "use the role “memory (MB)” for “RAM” under Columns",
    "",
  ],
])("message %# is worded for a terminal, the page and print", (message, ...expected) => {
  expect([toText(message), wordForPage(message, FIELDS), wordMessage(message)]).toEqual(expected);
});

it("a name that looks like a flag stays as it is", () => {
  const message = joinMessages([say`${"--zones (--foo)"} is off.`, FULL]);
  expect(wordMessage(message)).toBe("--zones (--foo) is off. It is full.");
  expect(wordForPage(message, FIELDS)).toMatch(/^--zones \(--foo\) is off/);
});

it("lists of strings keep their parts through JSON, and need none", () => {
  const stored = JSON.parse(JSON.stringify(storeMessages({ notes: ["Plain.", FULL] })));
  expect(stored.notes).toEqual(["Plain.", toText(FULL)]);
  expect(restoreMessages(stored, stored.notes)).toEqual(["Plain.", FULL]);
  expect(restoreMessages({}, stored.notes)).toEqual(stored.notes);
  expect(storeMessages({ notes: [say`${3} words`] })).toEqual({ notes: ["3 words"] });
});

it("control characters are escaped in the parts too", () => {
  const safe = escapeControlCharsDeep(storeMessages({ notes: [say`\u001b${flagAside("--zones", "\u001b")}`] }));
  expect(wordForPage(restoreMessages(safe, safe.notes)[0], FIELDS)).toBe("␛ (“Zones” set to ␛)");
});

it("a redacted problem keeps no secret in its parts", () => {
  const value = "postgres://admin:hunter2@db";
  const problem = { file: "a.yaml", path: "nodes", value, ...toProblemText(say`${value}${flagAside("--nodes")}`) };
  const redacted = redactSecretsInProblems([problem], "architecture: n+1\nnodes: 3", "a.yaml", loadPresetCatalog());
  expect(redacted).toMatchObject([{ path: "nodes" }]);
  expect(JSON.stringify(redacted)).not.toContain("hunter2");
});
