import { useEffect, useState } from "preact/hooks";

/** Returns true for `ms` milliseconds after `event` has changed to a value other than `undefined`. */
export function useIsRecent(event: unknown, ms: number): boolean {
  const [past, setPast] = useState<unknown>(undefined);
  useEffect(() => {
    const timer = setTimeout(() => setPast(event), event === undefined ? 0 : ms);
    return () => clearTimeout(timer);
  }, [event]);
  return event !== undefined && event !== past;
}

/**
 * Stores the distance from an element's center to the center of the element that `selector` matches, in its CSS
 * properties `--dx` and `--dy`. The style sheet does the moving, so that one rule can turn all motion off.
 */
export function aim(element: HTMLElement | null, selector: string): void {
  const [from, to] = [element, document.querySelector(selector)].map((each) => each?.getBoundingClientRect());
  if (from === undefined || to === undefined) return;
  element?.style.setProperty("--dx", `${to.x + to.width / 2 - from.x - from.width / 2}px`);
  element?.style.setProperty("--dy", `${to.y + to.height / 2 - from.y - from.height / 2}px`);
}
