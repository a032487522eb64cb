import { expect, it } from "vitest";
import { listChanges, summarizeChanges } from "./changes.js";
import { formatStore, parseStore } from "./store.js";

const BILL = { server: "4800", "repair contract four-hour": "2400" };

const toStore = (questions) => new Map(Object.entries(questions));

it("a store is read as it was written, with a repeated line written once", () => {
  const store = toStore({
    "plan --rto 1m": { choice: { design: "quorum/3" }, bill: BILL },
    "plan --rto 1m # rto just under limit 1": { choice: { design: "nothing" }, bill: BILL },
  });
  const text = formatStore(store);
  expect(text.match(/server=4800/g)).toHaveLength(1);
  expect(parseStore(text)).toEqual(store);
  expect(parseStore(text.replaceAll("\n", "\r\n"))).toEqual(store);
});

it("changes are summed up by kind, with choices first and without the figures that follow from them", () => {
  const before = toStore({
    a: { bill: BILL, time: { node: "50" }, rto: { node: "met" } },
    b: { bill: BILL, time: { node: "100" } },
    c: { choice: { design: "single/1" }, bill: BILL },
    d: { bill: BILL },
  });
  const after = toStore({
    a: { bill: BILL, time: { node: "60" }, rto: { node: "missed" } },
    b: { bill: { server: "4800" }, time: { node: "110" } },
    c: { choice: { design: "quorum/3" }, bill: { ...BILL, server: "14400" } },
    e: { bill: BILL },
  });
  const lines = summarizeChanges(listChanges(before, after)).split("\n");
  expect(lines.filter((line) => line && !line.includes("npx"))).toEqual([
    "The answers to 5 questions changed.",
    "question, in 2 questions:",
    "  is gone in 1 question, such as",
    "  is new in 1 question, such as",
    "choice, in 1 question:",
    "  design single/1 → quorum/3 in 1 question, such as",
    "time, in 2 questions:",
    "  node rose by 10% to 20% in 2 questions, such as",
    "rto, in 1 question:",
    "  node met → missed in 1 question, such as",
    "bill, in 1 question:",
    "  repair contract four-hour is gone in 1 question, such as",
  ]);
  expect(listChanges(before, before)).toEqual([]);
});
