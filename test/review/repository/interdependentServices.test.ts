// @module-tag deep

import { expect, it } from "vitest";
import { range } from "../../../src/kernel/collections.js";
import { sampleCases } from "../../sampling.js";
import { checkAsJson, writeRepository } from "./repositoryHelpers.js";

/** Writes ECS services of one task in any of three zones, and makes the first the entry point. Each calls those that `listCallees` names. */
function writeServices(count: number, listCallees: (service: number) => number[]): string {
  const subnets = ["a", "b", "c"].map(
    (zone) => `resource "aws_subnet" "${zone}" { availability_zone = "us-east-1${zone}" }`,
  );
  const services = range(count).map(
    (i) => `resource "aws_ecs_service" "s${i}" {
      launch_type = "FARGATE"
      desired_count = 1
      network_configuration { subnets = [aws_subnet.a.id, aws_subnet.b.id, aws_subnet.c.id] }
    }`,
  );
  const edges = range(count).flatMap((i) =>
    listCallees(i).length > 0
      ? `  aws_ecs_service.s${i}: {dependsOn: [${listCallees(i).map((j) => `aws_ecs_service.s${j}`)}]}`
      : [],
  );
  return writeRepository({
    "main.tf": [...subnets, ...services].join("\n"),
    "hasim.yaml": ["entryPoints: [aws_ecs_service.s0]", "services:", ...edges].join("\n"),
  });
}

const estimateDowntime = async (folder: string): Promise<number> =>
  (await checkAsJson(folder)).review.endToEnd.downtimePerYear;

it.each(
  sampleCases(2, [
    ["a mesh", 16, (i: number) => range(15 - i, i + 1)],
    ["a chain", 30, (i: number) => (i < 29 ? [i + 1] : [])],
  ]),
)("%s of services is down as long as if the entry point called each itself", async (_, count, listCallees) => {
  const flat = await estimateDowntime(writeServices(count, (i) => (i === 0 ? range(count - 1, 1) : [])));
  expect(flat).toBeGreaterThan(0);
  expect((await estimateDowntime(writeServices(count, listCallees))) / flat).toBeCloseTo(1, 9);
});
