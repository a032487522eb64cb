import type { Model } from "../../../kernel/model.js";
import { CLASSES, type Observation } from "./observation.js";

/** What paths are told of a model and an observation, in the bare numbers that WebAssembly takes. */
export type Sight = readonly [
  services: number,
  /** Do handlers mark the loss and return of each service? */
  marked: boolean,
  /** Of the largest group. */
  members: number,
  horizon: number,
  /** Whole ones, which are told apart. */
  years: number,
  /** Does a recovery count from the disruption, and not from its declaration? */
  fromDisruption: boolean,
];

export const sightOf = ({ services, layout }: Model, { horizon, rtoFrom }: Observation, years: number): Sight => [
  services.count,
  services.marked,
  Math.max(...layout.groups.map(({ size }) => size)),
  horizon,
  years,
  rtoFrom === "disruption",
];

/** The longest recovery time by class of disruption. */
export const rtoOf = ({ rto }: Observation): readonly number[] =>
  typeof rto === "number" ? new Array(CLASSES).fill(rto) : rto;
