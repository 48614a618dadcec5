import { getBytes } from "ethers";
import type { Browser, Page } from "playwright-core";
import type { TableMessage } from "../../../protocol/game/tableProtocol";
import { readLightCycles, type Heading, type LightCyclesView } from "../../../sdk/games/lightCycles";
import { until } from "../../support/until";
import { SLOW } from "./holder";
import { newPerson, type DEVICES, type Person } from "./person";

/**
 * A script that keeps the newest update that a page has sent to its visible board. After `loseMatch`, it also answers in
 * the board's place. It reads the bytes of the world itself, because a test on a busy machine could miss every round.
 */
const WATCH_BOARD = `if (window === top) {
  const { postMessage } = MessagePort.prototype;
  const turnLeft = (port, { state, seat, seats }) => {
    const world = state.slice(2).match(/../g).map((byte) => parseInt(byte, 16));
    const [, , heading, , turns] = world.slice(136 + 6 * seat);
    const isLinedUp = world.length === 136 + 6 * seats;
    if (isLinedUp) port.onmessage({ data: { type: "input", value: ((turns + 1) << 8) | (heading + 3) % 4 } });
  };
  MessagePort.prototype.postMessage = function (message, ...rest) {
    if (message?.type === "table" && !message.isBot) {
      window.shownWorld = message;
      if (window.losingAt === location.pathname) turnLeft(this, message);
    }
    return postMessage.call(this, message, ...rest);
  };
}`;
/** The key for each heading. */
const KEYS = ["ArrowUp", "ArrowRight", "ArrowDown", "ArrowLeft"] as const;
/** The distance that a swipe covers for each heading, in pixels. */
const SWIPES = [
  [0, -90],
  [90, 0],
  [0, 90],
  [-90, 0],
] as const;
const POLL = { ...SLOW, minPause: 50 } as const;

/** What a page shows of a match of light cycles. */
export type Shown = TableMessage & { readonly view: LightCyclesView };

/** Returns a new player whose pages record what they show. See `shownOn`. */
export async function newRider(
  browser: Browser,
  origin: string,
  device: keyof typeof DEVICES,
  scheme?: "light" | "dark",
): Promise<Person> {
  const person = await newPerson(browser, origin, device, "prf", scheme);
  await person.context.addInitScript(WATCH_BOARD);
  return person;
}

/** Returns the newest world that a page has sent to its board since it was loaded. */
export async function shownOn(page: Page): Promise<Shown | undefined> {
  const message = await page.evaluate<TableMessage | undefined>("window.shownWorld");
  return message && { ...message, view: readLightCycles(getBytes(message.state)) };
}

/** Waits until a page shows a world that meets a condition, and returns it. */
export function untilShown(page: Page, condition: string, isMet: (shown: Shown) => boolean): Promise<Shown> {
  const check = async (): Promise<Shown | undefined> => {
    const shown = await shownOn(page);
    return shown && isMet(shown) ? shown : undefined;
  };
  return until(condition, check, POLL);
}

/** Waits until the countdown is over. */
export const untilRiding = (page: Page): Promise<Shown> =>
  untilShown(page, "the match runs", ({ tick = 0, shares }) => tick > 0 && shares === null);

export type Steer = (page: Page, heading: Heading) => Promise<void>;

/** Presses a key wherever the focus is. */
export const byKey: Steer = (page, heading) => page.keyboard.press(KEYS[heading]);

/** Swipes from the middle of the board. */
export const bySwipe: Steer = async (page, heading) => {
  const { x, y, width, height } = (await page.locator(".board iframe").boundingBox())!;
  const [across, down] = SWIPES[heading];
  const session = await page.context().newCDPSession(page);
  const start = { x: x + width / 2, y: y + height / 2 };
  await Promise.all([
    session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [start] }),
    session.send("Input.dispatchTouchEvent", {
      type: "touchMove",
      touchPoints: [{ x: start.x + across, y: start.y + down }],
    }),
    session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] }),
  ]);
  await session.detach();
};

/** Returns a point near the edge of the board that lies in a direction. */
async function edgeOf(page: Page, heading: Heading): Promise<readonly [number, number]> {
  const { x, y, width, height } = (await page.locator(".board iframe").boundingBox())!;
  const [across, down] = SWIPES[heading];
  return [x + width * (0.5 + 0.45 * Math.sign(across)), y + height * (0.5 + 0.45 * Math.sign(down))];
}

/** Clicks beside the cycle. */
export const byClick: Steer = async (page, heading) => page.mouse.click(...(await edgeOf(page, heading)));

/** Taps beside the cycle. */
export const byTap: Steer = async (page, heading) => page.touchscreen.tap(...(await edgeOf(page, heading)));

/** Steers to the left until the rules have taken a turn. The board ignores turns between rounds. */
export async function turnOnce(page: Page, steer: Steer): Promise<void> {
  const hasTurned = async (): Promise<boolean> => {
    const { view, shares } = await untilShown(page, "the board shows a world", () => true);
    const { turns, heading } = view.cycles[0]!;
    if (turns > 0) return true;
    if (shares !== null) throw new Error("The match ended without a turn by the player.");
    await steer(page, ((heading + 3) % 4) as Heading);
    return false;
  };
  await until("the player's cycle has turned", hasTurned, POLL);
}

/**
 * Makes a player turn into the nearest wall at the start of each round of the current match. A cycle that is not steered
 * lasts longer, so the opponent wins by doing nothing.
 */
export async function loseMatch(page: Page): Promise<void> {
  await page.evaluate("window.losingAt = location.pathname");
}
