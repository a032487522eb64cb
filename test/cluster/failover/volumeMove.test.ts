import { expect, it } from "vitest";
import { addVolumeMoveToFailoverTimes } from "../../../src/cluster/failover/volumeMoveDelay.js";
import { deterministic } from "../../../src/kernel/distributions/deterministic.js";

it("moving a volume extends every automatic failover, and no manual one", () => {
  const [detach, attach, replay, law, manual] = [1, 2, 4, 30, 3600].map((value) => deterministic({ value }));
  const response = { incidents: [{ recovery: law }, { recovery: manual }] };
  const { classes, takeover, byPlatform } = addVolumeMoveToFailoverTimes({
    classes: [{ modes: [response] }],
    takeover: { law, manual },
    byPlatform: { hostLoss: response, stop: response },
    volume: { detach, attach, replay },
  });
  expect([takeover.law.mean, takeover.manual.mean]).toEqual([37, 3600]);
  for (const { incidents } of [classes[0].modes[0], byPlatform.hostLoss, byPlatform.stop])
    expect(incidents.map(({ recovery }) => recovery.mean)).toEqual([37, 3600]);
});
