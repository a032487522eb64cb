// @module-tag deep
import { describe, expect, it } from "vitest";
import {
  getImportErrors,
  importChecked,
  readExampleFile,
  testImporterProperties,
  testWithRealSample,
} from "./importHelpers.js";

const xml = readExampleFile("cib.xml");
const ring = readExampleFile("corosync.conf");
const fenced = xml.replace('"false"', '"true"');

const crm = `node 1: nfs1
node 2: nfs2
primitive power stonith:fence_apc \\
  params ip=192.0.2.39 password="hunter2" pcmk_delay_max=10s
primitive nfs nfsserver \\
  op start interval=0 \\
  op monitor interval=20s
property cib-bootstrap-options: \\
  cluster-name=files
`;

const NODES = "Cluster Name: files\nCorosync Nodes:\n nfs1 nfs2\nPacemaker Nodes:\n nfs1 nfs2\n";

const oldPcs = `${NODES}
Resources:
 Group: all
  Resource: nfs (class=ocf provider=heartbeat type=nfsserver)
   Operations: start interval=0s (nfs-start)
               monitor interval=20s (nfs-monitor)
Stonith Devices:
 Resource: power (class=stonith type=fence_apc)
  Attributes: ip=192.0.2.39 password=hunter2 pcmk_delay_max=10s
  Operations: monitor interval=60s (power-monitor)
Cluster Properties:
 stonith-enabled: true
`;

const newPcs = `${NODES}
Resources:
  Resource: nfs (class=ocf provider=heartbeat type=nfsserver)
    Operations:
      monitor: nfs-monitor
        interval=20s timeout=20s
      start: nfs-start
        interval=0s
Stonith Devices:
  Resource: power (class=stonith type=fence_apc)
    Attributes: power-instance_attributes
      password=hunter2
      pcmk_delay_max=10s
Cluster Properties: cib-bootstrap-options
  stonith-enabled=true
`;

describe("Pacemaker's configuration", () => {
  for (const [name, text] of Object.entries({ xml: fenced, crm, oldPcs, newPcs })) {
    testImporterProperties(name, text);

    it(`as ${name} merges with corosync.conf into one cluster`, () => {
      const { services, values, codes } = importChecked(text, ring);
      expect(services).toHaveLength(1);
      expect(codes).toEqual([]);
      expect(values).toMatchObject({
        nodes: 2,
        "platform.settings.ring.token": "5s",
        "platform.settings.quorum": "two_node",
        "platform.settings.monitor": "20s",
        "platform.settings.fencing": "15s",
      });
    });
  }

  it("reports two_node without fencing at its line, even after a shell prompt", () => {
    expect(importChecked(ring, `# cibadmin -Q\n<?xml version="1.0"?>\n${xml}# `).findings).toMatchObject([
      { code: "two-node-without-fencing", at: { file: "file2", line: 9 } },
    ]);
  });

  it("imports the quorum device from pcs output", () => {
    const quorum = "Quorum:\n  Device:\n    votes: 1\n    Model: net\n      algorithm: lms\n      host: third\n";
    expect(importChecked(newPcs + quorum).values["quorum.device"]).toBe("lms");
  });

  it("merges fragments and keeps different clusters separate", () => {
    expect(importChecked(crm, "property stonith-enabled=false").codes).toEqual(["two-node-without-fencing"]);
    expect(importChecked(ring, crm.replaceAll("nfs", "web").replace("files", "web")).services).toHaveLength(2);
  });

  it.each(["120", "2min", "120000ms", "PT1M60S"])("parses the interval %s", (interval) => {
    expect(importChecked(crm.replace("20s", interval)).values).toEqual(
      importChecked(crm.replace("20s", "120s")).values,
    );
  });

  it.each([
    ["fence-race", [crm.replace("pcmk_delay_max=10s", "")]],
    ["no-fence-device", [crm.replace("fence_apc", "external/ssh")]],
    ["no-fence-device", [crm.replace(/primitive power.*\n.*\n/, "")]],
    ["no-fencing", [`${crm}node nfs3\nproperty fencing-enabled=no`]],
    ["quorum-ignored", [`${crm}node nfs3\nproperty no-quorum-policy=ignore`]],
    ["no-automatic-failover", [`${crm}property maintenance-mode=true`]],
    ["no-monitor", [crm.replace("20s", "0")]],
    ["unmanaged", [crm.replace("20s", "20s meta is-managed=false")]],
    ["stop-ignored", [crm.replace("op start", "op stop on-fail=ignore")]],
    ["rejoins-by-hand", [crm.replace("20s", "20s params AUTOMATED_REGISTER=false")]],
    ["node-in-standby", [crm.replace("nfs2", "nfs2 attributes standby=on")]],
    ["leftover-constraint", [`${newPcs}Location Constraints:\n  resource 'nfs' avoids node 'nfs1' (id: cli-ban-nfs)`]],
    ["even-voters", [crm, ring.replace("two_node: 1", "")]],
    ["files-disagree", [`${crm}node nfs3`, ring]],
  ])("finds %s (%#)", (code, files) => {
    expect(importChecked(...files).codes).toEqual([code]);
  });

  it("rejects truncated XML", () => {
    expect(getImportErrors(xml.replace("</cib>", ""))).toContain("check whether the file is truncated");
  });

  for (const [name, nodes, fencing, codes] of [
    ["cib-san-zfs-two-nodes.xml", 2, "by fence_ipmilan", []],
    ["cib-openstack-three-nodes.xml", 3, "no fencing", ["quorum-ignored", "no-fencing"]],
    ["cib-web-three-nodes-2009.xml", 3, "by suicide", ["no-fence-device"]],
    ["cib-sap-hana-two-nodes.xml", 2, "by external/sbd", ["no-monitor", "rejoins-by-hand", "leftover-constraint"]],
    ["crm-kingbase-cman.conf", 3, "by fence_ssh", ["no-fence-device"]],
    ["crm-lizardfs.xml", 2, "no fencing", ["two-node-without-fencing", "no-monitor", "stop-ignored"]],
    ["crm-sap-hana-aws.txt", 2, "by external/ec2", ["fence-race", "rejoins-by-hand"]],
  ]) {
    testWithRealSample(`pacemaker/${name}`, (source) => {
      expect(importChecked(source)).toMatchObject({
        values: { nodes },
        codes,
        services: [{ understood: expect.stringContaining(fencing) }],
      });
    });
  }
});

describe("migration-threshold", () => {
  const nvpair = (name: string, value: string) => `<nvpair id="${name}" name="${name}" value="${value}"/>`;
  const defaults = `<rsc_defaults><meta_attributes id="d">${nvpair("migration-threshold", "3")}${nvpair("failure-timeout", "10min")}</meta_attributes></rsc_defaults>`;

  it.each([
    ["crm defaults", `${crm}rsc_defaults rsc-options: \\\n  migration-threshold=3 failure-timeout=600\n`],
    [
      "a resource, over the defaults",
      `${crm.replace("interval=20s", "interval=20s meta migration-threshold=3")}rsc_defaults migration-threshold=INFINITY failure-timeout=10m\n`,
    ],
    ["old pcs defaults", `${oldPcs}Resources Defaults:\n migration-threshold: 3\n failure-timeout: 600s\n`],
    [
      "new pcs defaults",
      `${oldPcs}Resources Defaults:\n  Meta Attrs: d\n    migration-threshold=3\n    failure-timeout=600s\n`,
    ],
    [
      "XML defaults",
      fenced
        .replace(/<rsc_defaults>.*<\/rsc_defaults>/s, "")
        .replace("</configuration>", `${defaults}</configuration>`),
    ],
  ])("is read from %s", (_, text) => {
    expect(importChecked(text).values).toMatchObject({
      "platform.settings.migrationThreshold": 3,
      "platform.settings.failureTimeout": "600s",
    });
  });
});
