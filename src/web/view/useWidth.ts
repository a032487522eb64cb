import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";

/** Measures an element's width in sixteenths of its font size, so that a drawing scales with the surrounding text. */
export function useWidth() {
  const box = useRef<HTMLDivElement>(null);
  const width = useSignal(800);
  useLayoutEffect(() => {
    const measure = () => {
      width.value = (16 * box.current!.clientWidth) / Number.parseFloat(getComputedStyle(box.current!).fontSize) || 800;
    };
    measure();
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  return { box, width: width.value };
}
