// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const file = readExampleFile("haproxy.cfg");
const patroni = readExampleFile("patroni.yml");
const web = (lines = "", each = "check") =>
  `backend web\n${lines}\nserver a 192.0.2.1:80 ${each}\nserver b 192.0.2.2:80 ${each}\n`;
const backend = (...texts: string[]) => importChecked(...texts).services[1].values;

describe("haproxy.cfg", () => {
  testImporterProperties("haproxy.cfg", file);

  it("merges with keepalived and Patroni files in any order", () => {
    const three = `${file}server db3 192.0.2.13:5432 check port 8008\n`;
    const files = [three, readExampleFile("keepalived-a.conf"), readExampleFile("keepalived-b.conf"), patroni];
    for (const { services, scenario, codes } of [importChecked(...files), importChecked(...files.toReversed())]) {
      expect(services.map(({ name }) => name).sort()).toEqual(["etcd", "keepalived", "orders"]);
      expect(scenario).toMatch(/dependsOn:\s+- orders/);
      expect(codes).not.toContain("single-balancer");
      // Three unanswered checks of 2 s and two pauses, after up to 2 s until the first check.
      expect(services.find(({ name }) => name === "orders").values).toMatchObject({
        nodes: 3,
        "platform.settings.ttl": "25s",
        "platform.settings.clients.checkEvery": "2s",
        "platform.settings.clients.silenceFrom": "10s",
        "platform.settings.clients.silenceTo": "12s",
      });
    }
  });

  it("keeps its findings when Patroni's file replaces the backend", () => {
    expect(importChecked(file.replace(/on-marked.*/, ""), patroni).codes).toContain("sessions-not-cut");
    expect(importChecked(file.replace(/check port.*/g, ""), patroni).codes).toContain("no-health-check");
  });

  it.each([
    ["2s", web()],
    ["5s", web("default-server inter 5000")],
    ["7s", web("default-server inter 5s", "check inter 7s")],
    ["2s", `${web()}default-server inter 5s`],
    ["5s", `defaults\ndefault-server check inter 5s\n${web("", "")}`],
    ["2s", `defaults\ndefault-server inter 5s\ndefaults\n${web()}`],
    ["5s", `defaults slow\ndefault-server inter 5s\ndefaults\n${web().replace("web", "web from slow")}`],
    ["5s", `global\nsetenv EVERY 5s\n${web("", 'check inter "$EVERY"')}`],
    ["5s", `${web("", "track other/a")}${web("", "check inter 5s").replace("web", "other")}`],
  ])("checks every %s (%#)", (inter, text) => {
    expect(backend(text)["platform.settings.inter"]).toBe(inter);
  });

  it.each([
    ["active-active", 2, web("server c 192.0.2.3:80 disabled\nserver d 192.0.2.4:80 backup")],
    ["active-active", 5, web("server-template s 3 web.example.org:80 check")],
    ["active-passive", 3, web("server c 192.0.2.3:80 check", "check backup")],
    ["active-passive", 2, web("tcp-check expect string role:master")],
  ])("is %s with %i nodes", (architecture, nodes, text) => {
    expect(backend(text)).toMatchObject({ architecture, nodes });
  });

  it.each([
    ["http", "sorry 192.0.2.9:80", 1],
    ["tcp", "maintenance1 192.0.2.9:80", 1],
    ["http", "b 127.0.0.1:8080", 1],
    ["http", "b 127.0.0.1:80", 2],
    ["tcp", "b 127.0.0.1:8080", 2],
    ["http", "web503 192.0.2.9:8080", 2],
  ])("in %s mode, one server and the backup %s are %i nodes", (mode, backup, nodes) => {
    const { services, leftOut } = importChecked(
      `backend web\nmode ${mode}\nserver a 192.0.2.1:80 check\nserver ${backup} check backup\n`,
    );
    expect(services[1].values.nodes).toBe(nodes);
    expect(leftOut.some(({ text }) => text.includes("an error page"))).toBe(nodes === 1);
  });

  it.each([
    ["no-health-check", web("", "")],
    ["no-health-check", web("option redispatch\ntimeout connect 1s", "")],
    ["no-role-check", web().replaceAll(":80", ":5432")],
    ["check-only-connects", web("mode http")],
    ["check-too-hasty", web("", "check inter 5")],
    ["one-host", web().replace("2.2:80", "2.1:81")],
    ["single-server", web().replace(/server b.*/, "")],
    ["does-not-start", `frontend in\ndefault_backend www\n${web()}`],
  ])("finds %s (%#)", (code, text) => {
    expect(importChecked(text).codes.filter((one) => one !== "single-balancer")).toEqual([code]);
  });

  it("two unchecked servers have twice the downtime of one node", () => {
    const { findings, services } = importChecked(web("", "")).reviewed();
    expect(findings[0].effect.now.mean / services[0].downtimePerYear.mean).toBeCloseTo(2, 0);
    expect(findings[0].effect.mended.mean).toBeLessThan(services[0].downtimePerYear.mean / 10);
  });

  it("handles more backends than a stack holds, and reports a note once", { tags: "deep" }, () => {
    const many = Array.from({ length: 120 }, (_, i) => `backend b${i}\nserver a a${i} check\nserver b b${i} check\n`);
    const { codes, leftOut } = importChecked(`defaults\nmode http\n${many.join("")}`);
    expect(codes).toEqual(["single-balancer", "check-only-connects"]);
    expect(leftOut[0].text).toContain("after the first 99");
  });

  it("rejects a duration that HAProxy rejects, and leaves an nginx file to its own importer", () => {
    expect(getImportErrors(web("", "check inter 1.5s"))).toContain('file1:3:1 inter: "1.5s" is not a whole number');
    expect(getImportErrors("upstream a {\nserver b:80;\n}\nserver {\nlisten 80;\n}")).toContain(
      "is an nginx config file",
    );
  });

  for (const [name, nodes, inter, codes] of [
    ["old-timeout-names", [2, 1], 2, ["single-server"]],
    ["openshift-api-and-ingress", [3, 4], 1, []],
    ["rabbitmq-three-nodes", [3], 5, []],
    ["production-web-four-servers", [4], 2, []],
    ["mysql-check", [3], 2, []],
    ["patroni-two-nodes", [2], 3, []],
    ["nextcloud-web-and-postgres", [3, 3], 2, ["no-role-check"]],
  ]) {
    testWithRealSample(`haproxy/${name}.cfg`, (source) => {
      const found = importChecked(source);
      expect(found.services.map(({ values }) => values.nodes)).toEqual([1, ...nodes]);
      expect(found.services[1].understood).toContain(`check every ${inter}s, fall 3`);
      expect(found.codes).toEqual(["single-balancer", ...codes]);
    });
  }
});
