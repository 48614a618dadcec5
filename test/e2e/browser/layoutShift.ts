import { expect } from "chai";
import type { Frame, Page } from "playwright-core";

/** The cumulative layout shift must stay below this during a game and after each money action. */
export const MAX_SHIFT = 0.02;

/** A frame in which visible elements moved. */
export interface Shift {
  /** The time of the frame, on the clock of the page's `performance.now()`. */
  readonly at: number;
  /** The browser's layout shift score. */
  readonly score: number;
  /** Describes the elements that moved, and how far. The browser reports at most five. */
  readonly moved: readonly string[];
}

/**
 * A script that records a document's layout shifts, and changes nothing in it. Unlike the web vital, it also records
 * shifts that follow an input within half a second, because a test presses buttons faster than a person does.
 */
const OBSERVE = `(() => {
  const shifts = [];
  const describe = ({ node, previousRect, currentRect }) => {
    const name = [node?.nodeName.toLowerCase() ?? "a removed element", ...(node?.classList ?? [])].join(".");
    const text = JSON.stringify(node?.textContent.slice(0, 40) ?? "");
    const right = Math.round(currentRect.x - previousRect.x);
    const down = Math.round(currentRect.y - previousRect.y);
    return name + " " + text + " by " + right + ", " + down + " px";
  };
  const record = (entries) => {
    for (const { startTime, value, sources } of entries) {
      shifts.push({ at: startTime, score: value, moved: sources.map(describe) });
    }
  };
  const observer = new PerformanceObserver((list) => record(list.getEntries()));
  observer.observe({ type: "layout-shift" });
  return async () => {
    // The browser reports a shift only when it has painted the frame.
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    record(observer.takeRecords());
    return shifts;
  };
})`;

/**
 * Starts to record the layout shifts of a page, or of a board's frame, until it loads another document.
 * @returns A function that returns the shifts so far.
 */
export async function watchLayout(target: Page | Frame): Promise<() => Promise<readonly Shift[]>> {
  const reader = await target.evaluateHandle<() => Promise<Shift[]>>(`${OBSERVE}()`);
  return () => reader.evaluate((read) => read());
}

/** Expects that the sum of all shifts is below `MAX_SHIFT`. A failure names the elements that moved. */
export function expectStill(shifts: readonly Shift[], when: string): void {
  const total = shifts.reduce((sum, { score }) => sum + score, 0);
  const lines = shifts.map(
    ({ at, score, moved }) => `${score.toFixed(4)} at ${Math.round(at)} ms: ${moved.join("; ")}`,
  );
  expect(total, [`the cumulative layout shift ${when}`, ...lines, ""].join("\n")).to.be.below(MAX_SHIFT);
}
