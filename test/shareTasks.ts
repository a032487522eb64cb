// Many plans and sizings consist of the same tasks, so the tests of a run share their results.
import { aroundAll, inject } from "vitest";
import { withTaskPool } from "../src/kernel/tasks/taskPool.js";
import { createCachingPool } from "./taskCache.js";

aroundAll((runFile) => withTaskPool(createCachingPool(inject("taskCacheFolder")), runFile));
