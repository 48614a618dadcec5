import { useEffect, useRef, useState } from "preact/hooks";
import { HEADINGS, type Heading } from "../../../sdk/games/lightCycles";

/** Keys by their position, so that WASD works with every layout and input method. */
const KEYS: Readonly<Record<string, Heading>> = {
  ArrowUp: HEADINGS.up,
  ArrowRight: HEADINGS.right,
  ArrowDown: HEADINGS.down,
  ArrowLeft: HEADINGS.left,
  KeyW: HEADINGS.up,
  KeyD: HEADINGS.right,
  KeyS: HEADINGS.down,
  KeyA: HEADINGS.left,
};
/** The distance after which a touch is a swipe. */
const SWIPE_PIXELS = 14;
/** How much further along one axis than along the other a swipe must go to turn again, so that an arc turns once. */
const SECOND_TURN_RATIO = 2.5;

export interface Controls {
  readonly turn: (heading: Heading) => void;
  /** Turns toward a point of the frame, in CSS pixels. */
  readonly turnToward: (x: number, y: number) => void;
}

/** A finger on the screen, with the point from which its next swipe is measured. */
interface Finger {
  readonly x: number;
  readonly y: number;
  readonly hasSwiped: boolean;
}

/** Returns the heading that is closest to a direction on the screen. */
export function headingOf(right: number, down: number): Heading {
  if (Math.abs(right) > Math.abs(down)) return right > 0 ? HEADINGS.right : HEADINGS.left;
  return down > 0 ? HEADINGS.down : HEADINGS.up;
}

/** Returns the event handlers that steer by key, swipe, tap and click. One finger can swipe several turns in a row. */
export function useControls({ turn, turnToward }: Controls) {
  const fingers = useRef(new Map<number, Finger>()).current;
  return {
    onKeyDown(event: KeyboardEvent): void {
      const heading = KEYS[event.code];
      if (heading === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      if (!event.repeat) turn(heading);
    },
    onPointerDown({ pointerId, pointerType, x, y }: PointerEvent): void {
      if (pointerType === "mouse") turnToward(x, y);
      else fingers.set(pointerId, { x, y, hasSwiped: false });
    },
    onPointerMove({ pointerId, x, y }: PointerEvent): void {
      const finger = fingers.get(pointerId);
      if (finger === undefined) return;
      const right = x - finger.x;
      const down = y - finger.y;
      const longer = Math.max(Math.abs(right), Math.abs(down));
      const shorter = Math.min(Math.abs(right), Math.abs(down));
      if (longer < SWIPE_PIXELS) return;
      fingers.set(pointerId, { x, y, hasSwiped: true });
      if (!finger.hasSwiped || longer >= SECOND_TURN_RATIO * shorter) turn(headingOf(right, down));
    },
    onPointerUp({ pointerId, x, y }: PointerEvent): void {
      if (fingers.get(pointerId)?.hasSwiped === false) turnToward(x, y);
      fingers.delete(pointerId);
    },
    onPointerCancel({ pointerId }: PointerEvent): void {
      fingers.delete(pointerId);
    },
  };
}

/** Returns true while key presses reach this frame. */
export function useHasFocus(): boolean {
  const [hasFocus, setHasFocus] = useState(true);
  useEffect(() => {
    const listening = new AbortController();
    const update = (): void => setHasFocus(document.hasFocus());
    for (const type of ["focus", "blur"]) addEventListener(type, update, { signal: listening.signal });
    update();
    return () => listening.abort();
  }, []);
  return hasFocus;
}
