// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("corosync.conf");
const node = (id: number) => `node {\nname: n${id}\nnodeid: ${id}\nring0_addr: 192.0.2.${id}\nring1_addr: b${id}\n}\n`;
const ring = (nodes: number, quorum = "", totem = "") =>
  `totem {\n${totem}\n}\nnodelist {\n${Array.from({ length: nodes }, (_, i) => node(i + 1)).join("")}}\nquorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
const device = (host: string) => `device {\nmodel: net\nvotes: 1\nnet {\nhost: ${host}\n}\n}`;

describe("corosync.conf", () => {
  testImporterProperties("corosync.conf", file);

  it("imports each value with its source line", () => {
    const { values, scenario } = importChecked(file);
    expect(values).toMatchObject({ nodes: 2, "quorum.twoNode": true, "platform.name": "corosync" });
    expect(scenario).toContain("token: 5s # file1:6: token");
  });

  it.each([
    ["3.65s (default in Corosync 3.1)", ring(3)],
    ["3.65s (default in Corosync 3.1)", ring(3, "", "token: 0")],
    ["1.65s (default in Corosync 2.x)", ring(3, "", "rrp_mode: passive")],
    ["1s (default in Corosync 2.x)", "totem {\n}\nquorum {\nprovider: corosync_votequorum\nexpected_votes: 3\n}"],
    ["1s (default in Corosync 1.x)", "compatibility: whitetank\ntotem {\n}"],
    ["2.2s", ring(4, "", "token: 9000\ntoken: 2000\ntoken_coefficient: 100")],
  ])("has a token of %s", (token, text) => {
    expect(importChecked(text).services[0].understood).toContain(`token ${token},`);
  });

  it.each([
    [[], ring(3)],
    [[], ring(2, device("192.0.2.9"))],
    [[], ring(4, "auto_tie_breaker: 1")],
    [["single-voter"], ring(1)],
    [["even-voters"], ring(2)],
    [["even-voters"], ring(4)],
    [["two-node-needs-fencing"], ring(2, "two_node: 1")],
    [["two-node-of-many"], ring(3, "two_node: 1")],
    [["setting-ignored"], ring(3, "auto_tie_breaker: 1")],
    [["deciding-voter"], ring(2, "auto_tie_breaker: 1")],
    [["deciding-voter"], ring(2).replace("nodeid: 1", "quorum_votes: 2")],
    [[], ring(4).replace("nodeid: 1", "quorum_votes: 0")],
    [["witness-shares-fate"], ring(2, device("N2"))],
    [["does-not-start"], ring(2, `two_node: 1\n${device("192.0.2.9")}`)],
    [["does-not-start"], ring(3, "", "token 5000")],
    [["expected-votes"], ring(3, "expected_votes: 1")],
    [["quorum-ignored"], ring(3).replace(/provider.*/, "")],
    [["node-twice"], ring(3).replace("nodeid: 2", "nodeid: 1")],
    [["single-link"], ring(3).replace(/ring1.*/g, "")],
    [["setting-refused"], ring(3, "", "consensus: 10\njoin: 30")],
  ])("finds %j (%#)", (codes, text) => {
    expect(importChecked(text).codes).toEqual(codes);
  });

  it("a quorum device on one of two nodes avoids half of the quorum outages", () => {
    const [none, shared] = [ring(2), ring(2, device("n1"))].map(
      (text) => importChecked(text).reviewed().findings[0].effect,
    );
    expect(shared.now.mean / none.now.mean).toBeGreaterThan(0.35);
    expect(shared.now.mean / none.now.mean).toBeLessThan(0.65);
    expect(shared.mended.mean).toBeLessThan(shared.now.mean / 5);
  });

  it.each([
    [file.replace("5000", "5s"), '"5s" is not a number of milliseconds'],
    [file.slice(0, -2), "file1:24:1: this section has no closing"],
    [`${file}}`, "has no matching"],
  ])("rejects invalid input with the reason (%#)", (text, message) => {
    expect(getImportErrors(text)).toContain(message);
  });

  for (const [name, understood, codes] of [
    ["qdevice-proxmox", "3s (default in Corosync 3.1), quorum device (ffsplit), 2", []],
    ["1.x-members-and-typo", "3s, quorum 2 of 3 votes, 3", ["setting-ignored"]],
    [
      "1.x-comment-after-value",
      "1s (default in Corosync 1.x), quorum left to Pacemaker, 2",
      ["two-node-needs-fencing"],
    ],
    ["three-nodes-last-man-standing", "1.65s (default in Corosync 2.x), quorum 2 of 3 votes, 3", []],
    ["multicast-expected-votes", "3s, both nodes needed for quorum, 2", ["even-voters"]],
    ["old-and-new-mixed", "3s (default in Corosync 3.1), both nodes needed for quorum, 2", ["even-voters"]],
    ["five-nodes-no-quorum-section", "4.95s (default in Corosync 3.1), no quorum provider, 5", ["quorum-ignored"]],
    ["knet-two-node", "3s, two_node, 2", ["two-node-needs-fencing"]],
  ]) {
    testWithRealSample(`corosync/${name}.conf`, (source) => {
      const found = importChecked(source);
      expect(found.services[0].understood).toBe(`Corosync, token ${understood} nodes`);
      expect(found.codes).toEqual([...codes, "single-link"]);
    });
  }
});
