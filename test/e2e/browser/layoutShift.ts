import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import type { Frame, Page, Request } from "playwright-core";
import { until } from "../../support/until";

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

/** A script that resolves to the text of the page at the moment when a progress sheet closes. */
export const TEXT_AFTER_PAYMENT = `new Promise((resolve) => {
  const hasClosed = ({ target }) => target.matches(".progress-sheet:not([open])");
  const check = (changes) => changes.some(hasClosed) && resolve(document.body.innerText);
  new MutationObserver(check).observe(document.body, { subtree: true, attributeFilter: ["open"] });
})`;

/** A page has settled after this long without a layout shift, if no request is in flight. */
const QUIET_MS = 1_000;

/** A script that records when the page is handed back to the user: when a progress sheet closes, or a toast appears. */
const OBSERVE_RETURN = `(() => {
  const times = {};
  new MutationObserver((changes) => {
    for (const { target, addedNodes } of changes) {
      if (target.matches(".progress-sheet:not([open])")) times.closed ??= performance.now();
      if (addedNodes[0]?.className === "toast") times.toast = performance.now();
    }
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ["open"] });
  return times;
})()`;

/**
 * Runs a money action, and expects that the page stays still from the moment that the user can touch it again until it
 * has settled. That moment is when the progress sheet closes or, for an action without a review, when its toast
 * appears. If neither happens, all shifts count.
 */
export async function expectStillAfter(page: Page, action: () => Promise<void>): Promise<void> {
  const readShifts = await watchLayout(page);
  const times = await page.evaluateHandle<{ closed?: number; toast?: number }>(OBSERVE_RETURN);
  await action();
  const shifts = await shiftsOnceSettled(page, readShifts);
  const { closed, toast } = await times.jsonValue();
  const start = closed ?? toast ?? 0;
  const counted = shifts.filter(({ at }) => at >= start).map((shift) => ({ ...shift, at: shift.at - start }));
  expectStill(counted, `after an action on ${page.url()}`);
}

async function shiftsOnceSettled(page: Page, read: () => Promise<readonly Shift[]>): Promise<readonly Shift[]> {
  const requests = new Set<Request>();
  const begin = (request: Request): void => void requests.add(request);
  const end = (request: Request): void => void requests.delete(request);
  page.on("request", begin).on("requestfinished", end).on("requestfailed", end);
  let shifts = await read();
  const hasSettled = async (): Promise<boolean> => {
    const count = shifts.length;
    await sleep(QUIET_MS);
    const isIdle = requests.size === 0;
    shifts = await read();
    return isIdle && shifts.length === count;
  };
  await until("the page has settled", hasSettled);
  page.off("request", begin).off("requestfinished", end).off("requestfailed", end);
  return shifts;
}
