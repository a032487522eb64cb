import { expect, it } from "vitest";
import { writeApp, writeEnv } from "../importers/graphHelpers.js";
import { isInstalled } from "../importers/kustomizeHelpers.js";
import { checkAsJson, writeRepository } from "./repositoryHelpers.js";

it.skipIf(!isInstalled("helm"))("renders a chart that takes a host name from a missing dependency", async () => {
  const folder = writeRepository({
    "Chart.yaml":
      "apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: postgresql, version: 1.0.0, repository: oci://example.org}]",
    "templates/web.yaml": writeApp("web", { container: writeEnv({ DB_HOST: "HOST" }) }).replace(
      '"HOST"',
      '{{ template "postgresql.v1.primary.fullname" .Subcharts.postgresql }}',
    ),
  });
  const { dependencies } = (await checkAsJson(folder, "--render")).review.endToEnd;
  expect(dependencies).toMatchObject([{ from: "web", to: "shop-postgresql" }]);
});
