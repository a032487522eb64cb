// An answer whose caveats take long. It is shown as it becomes known, and what would find no room is not computed.

import type { Section } from "../format/document.js";
import { renderDocument, type TerminalStyle } from "../format/renderDocument.js";
import {
  type Answer,
  type AnswerOpening,
  type Caveat,
  hasRoomAfter,
  layOutCaveat,
  layOutOpening,
  POINTER_TO_DETAILS,
  selectCaveats,
} from "./answer.js";

export interface StagedAnswer {
  /** Its tables may be computed only when they are read. */
  readonly opening: AnswerOpening;
  /** Lists the first caveats, which include all essential ones. */
  listFirstCaveats(): readonly Caveat[];
  /** Each computes the optional caveats that come next in importance. */
  readonly laterCaveats: readonly (() => readonly Caveat[])[];
}

/** Computes all caveats of an answer, whether or not they find room. */
export const completeAnswer = ({ opening, listFirstCaveats, laterCaveats }: StagedAnswer): Answer => ({
  ...opening,
  caveats: [...listFirstCaveats(), ...laterCaveats.flatMap((list) => list())],
});

/** Yields the caveats so far after each stage, until there is no room for more. `selectCaveats` then has all that it needs. */
export function* yieldCaveatsSoFar({ listFirstCaveats, laterCaveats }: StagedAnswer): Generator<readonly Caveat[]> {
  let caveats = listFirstCaveats();
  yield caveats;
  for (const list of laterCaveats) {
    if (!hasRoomAfter(caveats)) return;
    caveats = [...caveats, ...list()];
    yield caveats;
  }
}

/** Yields the text of an answer in parts, each as soon as it is known. Together they are the text of the complete answer. */
export function* renderStagedAnswer(answer: StagedAnswer, style: TerminalStyle): Generator<string> {
  let length = 0;
  const renderNew = (sections: readonly Section[]): string => {
    const rest = renderDocument(sections, style).slice(length);
    length += rest.length;
    return rest;
  };
  const { title, verdict, conclusion } = answer.opening;
  yield renderNew(layOutOpening({ title, verdict, conclusion, tables: [] }));
  const opening = layOutOpening(answer.opening);
  const renderRest = (ending: Section): string => renderNew([...opening, ending]);
  let shown: Section = [];
  yield renderRest(shown);
  for (const caveats of yieldCaveatsSoFar(answer)) {
    shown = selectCaveats(caveats).flatMap(layOutCaveat);
    yield renderRest(shown);
  }
  yield renderRest([...shown, POINTER_TO_DETAILS]);
}
