import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { resolve } from "node:path";

/**
 * Another simulator to compare with. Given `hold HELD OPERATIONS` or `B YEARS REPLICATIONS`, it prints as JSON the user
 * CPU seconds of its measured part (`cpu`) and its result (`check`). Paths are relative to the repository root.
 */
export interface PeerSimulator {
  readonly name: string;
  /**
   * It does one in this many operations or replications, and its time is scaled up, because a slow peer would take
   * minutes.
   */
  readonly oneIn: number;
  /** Builds or installs the peer and returns its command; undefined if it is unavailable. */
  command(): readonly string[] | undefined;
  readonly needs: string;
}

const FOLDER = ".cache/peers";
const SIMJS = "simjs@2.0.3";

const succeeds = (program: string, ...args: string[]): boolean =>
  spawnSync(program, args, { timeout: 60_000 }).status === 0;

/** The first peer is the baseline for all ratios. */
export const PEER_SIMULATORS: readonly PeerSimulator[] = [
  {
    name: "C++",
    oneIn: 1,
    needs: "a compiler of C++20 (set CXX)",
    command() {
      mkdirSync(FOLDER, { recursive: true });
      const program = resolve(FOLDER, "reference");
      const flags = ["-std=c++20", "-O3", "-march=native", "-o", program, "bench/peers/reference.cpp"];
      return [process.env.CXX ?? "c++", "g++", "clang++"].some((compiler) => succeeds(compiler, ...flags))
        ? [program, "ref"]
        : undefined;
    },
  },
  {
    name: "SIM.JS",
    oneIn: 1,
    needs: `${SIMJS}, which npm could not install`,
    command() {
      const prefix = resolve(FOLDER, SIMJS);
      const folder = resolve(prefix, "node_modules/simjs");
      const isThere =
        existsSync(folder) || succeeds("npm", "install", "--prefix", prefix, "--ignore-scripts", "--no-audit", SIMJS);
      return isThere ? [process.execPath, "bench/peers/simjs_bench.mjs", folder] : undefined;
    },
  },
  {
    name: "SimPy",
    oneIn: 20,
    needs: "Python with SimPy (Debian: python3-simpy3)",
    command() {
      const python = ["python3", "/usr/bin/python3"].find((one) => succeeds(one, "-c", "import simpy"));
      return python ? [python, "bench/peers/simpy_bench.py"] : undefined;
    },
  },
];
