import "./withoutEval.js";
import { InputProblems } from "../../api/inputProblems.js";
import { formatProblem } from "../../input/diagnostics/problem.js";
import type { TimeLimit } from "../../study/method/ask.js";
import { adviceFor, questionsAfter } from "./advice.js";
import { withControl } from "./controls.js";
import { figuresOf, ROUGH } from "./figures.js";
import { play } from "./play.js";

function within(milliseconds: number): TimeLimit {
  const end = performance.now() + milliseconds;
  const left = () => end - performance.now();
  return { left, goOn: () => left() > 0 };
}

const roughFigures = (text: string) => figuresOf(text, { ...ROUGH, ...within(150) });
const finerFigures = (text: string) => figuresOf(text, within(700));

const CALLS = { play, withControl, roughFigures, finerFigures, figuresOf, questionsAfter, adviceFor };
export type Calls = typeof CALLS;

self.onmessage = ({ data: [name, given] }: MessageEvent<[keyof Calls, unknown[]]>) => {
  try {
    postMessage({ value: Reflect.apply(CALLS[name], undefined, given) });
  } catch (error) {
    const problem =
      error instanceof InputProblems ? error.problems.map(formatProblem).join("\n") : (error as Error).message;
    postMessage({ problem });
  }
};
