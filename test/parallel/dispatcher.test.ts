import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, it, vi } from "vitest";
import { resultsOf, type Task, withPool } from "../../src/kernel/tasks/task.js";
import { Dispatcher } from "../../src/parallel/dispatcher.js";
import { type Hands, type Offer, type Reply, take } from "../../src/parallel/hands.js";

const square = (n: number): Task<number> => ({
  name: "square",
  about: {},
  part: [n],
  run() {
    if (n < 0) throw new RangeError("below zero");
    return n * n;
  },
});

/** An executor that claims every job at once and returns the given replies, latest first. */
function hands(replies: (offer: Offer) => Reply["done"][]): Hands {
  const sent: Reply[] = [];
  return {
    count: () => 2,
    offer: (offer) => take(offer) && sent.push(...replies(offer).map((done) => ({ id: offer.id, done }))),
    receive: () => sent.pop(),
    close: async () => {},
  };
}

const right = ({ part: [n = 0] }: Offer) => ({ result: n * n });
const squares = (pool: Dispatcher, of = [1, 2, 3]) => withPool(pool, () => [...resultsOf(of.map(square))]);

it("a result that arrives twice is counted once", async () => {
  const pool = new Dispatcher([hands((offer) => [right(offer), right(offer)])]);
  expect(await squares(pool)).toEqual([1, 4, 9]);
  expect(pool.counts).toMatchObject({ here: 0, elsewhere: 3 });
});

it("workers get plenty of jobs before this thread starts a task that may be long", async () => {
  const offers: Offer[] = [];
  const pool = new Dispatcher([{ ...hands(() => []), offer: (offer) => offers.push(offer) }]);
  const tasks = Array.from({ length: 1000 }, (_, n) => ({ ...square(n), run: () => offers.length }));
  const [offered] = await withPool(pool, () => [...resultsOf(tasks)]);
  expect(offered).toBeGreaterThan(50);
  expect(offered).toBeLessThan(200);
});

it("workers that appear during the first task get the remaining ones", async () => {
  let count = 0;
  const pool = new Dispatcher([{ ...hands((offer) => [right(offer)]), count: () => count }]);
  const first = {
    ...square(1),
    run() {
      count = 1;
      pool.room();
      return 1;
    },
  };
  expect(await withPool(pool, () => [...resultsOf([first, square(2), square(3)])])).toEqual([1, 4, 9]);
  expect(pool.counts).toMatchObject({ here: 0, elsewhere: 2 });
});

it("a long first task is used to forecast the remaining work", async () => {
  const count = vi.fn(() => 0);
  const pool = new Dispatcher([{ ...hands(() => []), count }]);
  const now = vi.spyOn(performance, "now").mockReturnValue(0);
  const first = { ...square(0), run: () => now.mockReturnValue(1000) && pool.room() };
  await withPool(pool, () => resultsOf([first, square(2), square(3)]).next());
  now.mockRestore();
  expect(count).toHaveBeenLastCalledWith(2000);
});

it("a task that fails on a worker is rerun here, and throws its error here", async () => {
  expect(await squares(new Dispatcher([hands(() => [undefined])]))).toEqual([1, 4, 9]);
  await expect(squares(new Dispatcher([hands(() => [undefined])]), [1, -1])).rejects.toThrow(RangeError);
});

it("a task that is claimed and never answered is run here", { tags: "deep" }, async () => {
  const pool = new Dispatcher([hands((offer) => (offer.id === 1 ? [] : [right(offer)]))]);
  expect(await squares(pool)).toEqual([1, 4, 9]);
  expect(pool.counts).toMatchObject({ here: 1, elsewhere: 2 });
});

it("worker threads know every task and recipe, because the registering module loads them all", () => {
  const sources = readdirSync("src", { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".ts"));
  const made = sources.flatMap((file) =>
    [...readFileSync(`src/${file}`, "utf8").matchAll(/= (task|withRecipe)\(\s*"([^"]+)"/g)].map((found) =>
      found.slice(1),
    ),
  );
  // Registering a known name again throws.
  const program = `
    import "./dist/parallel/tasks.js";
    import { task } from "./dist/kernel/tasks/task.js";
    import { withRecipe } from "./dist/kernel/tasks/recipes.js";
    for (const [kind, name] of ${JSON.stringify(made)}) try { ({ task, withRecipe })[kind](name); console.log(name); } catch {}`;
  expect(made.length).toBeGreaterThan(25);
  expect(execFileSync(process.execPath, ["--input-type=module", "-e", program], { encoding: "utf8" })).toBe("");
});
