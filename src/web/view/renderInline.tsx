import type { Inline, Tone } from "../../report/format/document.js";

export const VERDICT_CLASSES: Partial<Record<Tone, string>> = { pass: "good", fail: "bad", warning: "doubt" };

/** Renders a run of text from a report, with its emphasis and the colors of its verdicts. */
export const renderInline = (inline: Inline) =>
  [inline].flat().map((span) => {
    if (typeof span === "string") return span;
    const verdict = span.tone && VERDICT_CLASSES[span.tone];
    const Tag = span.tone === "code" ? "code" : span.tone === "strong" || verdict ? "b" : "span";
    return (
      <Tag key={span} class={verdict}>
        {span.text}
      </Tag>
    );
  });

/** Renders a message, with the parts in backticks as code. */
export const renderCodeSpans = (text: string) =>
  text.split("`").map((part, i) => (i % 2 === 0 ? part : <code key={part}>{part}</code>));
