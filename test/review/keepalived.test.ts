// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const first = readExampleFile("keepalived-a.conf");
const b = readExampleFile("keepalived-b.conf");
const a = first.replace("150", "110");
const positive = (text: string) => text.replace("-20", "20");
const lvs = (check: string) =>
  `virtual_server 192.0.2.10 80 {\ndelay_loop 6\n${[1, 2].map((i) => `real_server 192.0.2.${i} 80 {\n${check}\n}\n`).join("")}}\n`;

describe("keepalived.conf", () => {
  testImporterProperties("keepalived.conf", first + lvs("TCP_CHECK {\nconnect_timeout 3\n}"));

  it("merges two files into one pair, unless their addresses differ", () => {
    const { services } = importChecked(b.replace("100", "95"), a);
    expect(services).toMatchObject([{ values: { nodes: 2, "platform.settings.backupPriority": 95 }, assumed: [] }]);
    expect(importChecked(a, b.replace("2.10", "2.20")).services).toHaveLength(2);
  });

  it("parses parameters, inline peers and a brace on the next line", () => {
    const text = `$EVERY=3\n${a.replace("advert_int 1", "advert_int $EVERY ! slow\nunicast_peer\n{ 192.0.2.2\n192.0.2.3 }")}`;
    expect(importChecked(text).values).toMatchObject({ nodes: 3, "platform.settings.advert": "3s" });
  });

  it.each([
    [[], [a, b]],
    [[], [first.replace("150", "119"), b].map(positive)],
    [[], [first.replace("weight -20", ""), b]],
    [["weight-never-moves"], [first.replace("150", "120"), b]],
    [["weight-never-moves"], [first, b].map(positive)],
    [["weight-never-moves"], [a, b.replace("BACKUP", "BACKUP\nnopreempt")]],
    [["weight-never-moves"], [`${a}vrrp_sync_group g {\ngroup {\norders\nother\n}\n}`, b]],
    [["weight-unchecked"], [a]],
    [["unknown-script"], [a.replace("chk_haproxy", "haproxy"), b]],
    [["unknown-script"], [a.split("\n\n").reverse().join("\n"), b]],
    [[], [`include scripts.conf\n${a.split("\n\n")[1]}`, b]],
    [["nothing-tracked"], [a.replace(/track_script[^}]*\}/, ""), b]],
    [["setting-ignored"], [a.replace("MASTER", "MASTER\nnopreempt"), b]],
    [["setting-ignored"], [a.replace("track_script {", "track_script{"), b]],
    [["setting-rewritten"], [b.replace("advert_int 1", "advert_int 0.5")]],
    [["two-masters"], [a, b.replace("51", "52")]],
    [["two-masters"], [a, b.replace("hunter2", "other")]],
    [["two-masters"], [a, b.replace("advert_int 1", "advert_int 2")]],
    [["does-not-start"], [b.replace("virtual_router_id 51", "")]],
    [["no-health-check"], [b + lvs("")]],
  ])("finds %j (%#)", (codes, files) => {
    const found = importChecked(...files);
    expect(found.codes).toEqual(codes);
    expect(JSON.stringify(found)).not.toContain("hunter2");
  });

  it("removes a real server after three 2 s attempts, two 3 s pauses and an initial wait of up to 6 s", () => {
    expect(importChecked(lvs("HTTP_GET {\nconnect_timeout 2\nnb_get_retry 2\n}")).values.detection).toEqual({
      uniform: ["12s", "18s"],
    });
  });

  it("rejects a truncated file", () => {
    expect(getImportErrors(a.slice(0, -2))).toContain("file1:8:1: this block has no closing");
  });

  for (const [name, nodes, codes] of [
    ["gateway-sync-group", [2], ["nothing-tracked"]],
    ["weights-and-nopreempt", [2], ["weight-unchecked", "setting-ignored"]],
    ["lvs-chinese-comments", [2, 2], []],
    ["state-slave", [2], ["nothing-tracked", "setting-ignored"]],
    ["pihole-dns", [2, 2], []],
    ["mysql-unicast-twice", [2], ["weight-unchecked"]],
    ["script-name-mismatch", [2], ["unknown-script"]],
  ]) {
    testWithRealSample(`keepalived/${name}.conf`, (source) => {
      const found = importChecked(source);
      expect(found.services.map(({ values }) => values.nodes)).toEqual(nodes);
      expect(found).toMatchObject({ codes, values: { "platform.settings.advert": "1s" } });
    });
  }
});
