import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { FAILURE_DOMAIN_KINDS } from "../../../src/cluster/failureDomains/failureDomainSpec.js";
import { DAY, HOUR, MINUTE, YEAR } from "../../../src/input/units/timeConstants.js";
import { type DesignFeature, REPLICATION_MODES } from "../../../src/planner/designs/choices/designFeature.js";
import { describeFeature, formatSettingsLabel, getFeatures } from "../../../src/planner/designs/settingLabels.js";

const name = fc.stringMatching(/^[a-z][a-z0-9-]{3,10}$/);
const names = fc.array(name, { minLength: 1, maxLength: 3 });
const count = fc.integer({ min: 1, max: 59 });
const domain = fc.constantFrom(...FAILURE_DOMAIN_KINDS);
const kind = <Kind extends DesignFeature["kind"]>(...kinds: Kind[]) => fc.constantFrom(...kinds);

const generateFeatures = (seconds: fc.Arbitrary<number>): fc.Arbitrary<DesignFeature[]> =>
  fc.array(
    fc.oneof(
      fc.record({ kind: kind("spread"), count, domain }),
      fc.record({ kind: kind("spread"), count, domain, within: domain }),
      fc.record({ kind: kind("namedDomains"), names }),
      fc.record({ kind: kind("colocated"), domain }),
      fc.record({ kind: kind("replication"), mode: fc.constantFrom(...REPLICATION_MODES) }),
      fc.record({ kind: kind("witness", "thirdSiteWitness", "fencing", "offsiteBackup", "noCheckpoints") }),
      fc.record({ kind: kind("restartInPlace"), failureModes: names }),
      fc.record({ kind: kind("platform", "shortTimeouts"), platform: name }),
      fc.record({ kind: kind("prices"), list: name }),
      fc.record({ kind: kind("spares"), count: fc.nat(4) }),
      fc.record({ kind: kind("failoverDrills"), perYear: fc.integer({ min: 1, max: 4 }) }),
      fc.record({ kind: kind("checkpoints"), every: fc.constantFrom("30min", "1.5 h") }),
      fc.record({
        kind: kind("backupInterval", "snapshots", "logShipping", "backupRetention", "immutableCopy", "fastDeclaration"),
        seconds,
      }),
      fc.record({ kind: kind("unknown"), label: fc.constant("a later feature") }),
    ),
  );

const roundTrip = (features: readonly DesignFeature[]) => getFeatures({ settings: formatSettingsLabel(features) });

describe("the labels of design features", () => {
  it("parse back to the same features if their durations are round", () => {
    const seconds = fc.tuple(count, fc.constantFrom(1, MINUTE, HOUR, DAY)).map(([units, unit]) => units * unit);
    fc.assert(
      fc.property(generateFeatures(seconds), (features) => {
        expect(roundTrip(features)).toEqual(features);
      }),
      { numRuns: 300 },
    );
  });

  it("read the same in a saved plan for any duration", () => {
    const seconds = fc.double({ min: 0.01, max: 10 * YEAR, noNaN: true });
    fc.assert(
      fc.property(generateFeatures(seconds), (features) => {
        expect(roundTrip(features).map(describeFeature)).toEqual(features.map(describeFeature));
      }),
      { numRuns: 300 },
    );
  });
});
