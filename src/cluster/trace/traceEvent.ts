/** One line of a trace. */
export interface ClusterTraceEvent {
  /** The kind of event, in a word or two: "fault", "declared", "takeover" and so on. */
  readonly what: string;
  readonly subject: string;
  /** What exactly happened, and why. */
  readonly detail: string;
}

export const formatNodeName = (node: number): string => `node-${node + 1}`;
