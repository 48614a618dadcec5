import { DOWN, LEFT, RIGHT, UP, directionTo, distanceBetween, type Point } from "./world";

const KEYS: Readonly<Record<string, number>> = {
  ArrowLeft: LEFT,
  ArrowRight: RIGHT,
  ArrowUp: UP,
  ArrowDown: DOWN,
  KeyA: LEFT,
  KeyD: RIGHT,
  KeyW: UP,
  KeyS: DOWN,
};
/** The length of a drag that changes the direction, in pixels. */
const DRAG_PIXELS = 12;

/**
 * Calls `onInput` whenever the held direction changes. A player holds keys, or drags in a direction and keeps the finger
 * or mouse button down.
 */
export function listenToControls(onInput: (input: number) => void): void {
  const keys = new Set<string>();
  let dragStart: Point | undefined;
  const sendKeys = () => onInput([...keys].reduce((input, code) => input | KEYS[code], 0));
  const endDrag = () => {
    dragStart = undefined;
    sendKeys();
  };

  addEventListener("keydown", (event) => {
    if (!(event.code in KEYS)) return;
    event.preventDefault();
    keys.add(event.code);
    sendKeys();
  });
  addEventListener("keyup", ({ code }) => {
    if (keys.delete(code)) sendKeys();
  });
  // A board that has lost the focus never learns that a key was released.
  addEventListener("blur", () => {
    keys.clear();
    endDrag();
  });

  addEventListener("pointerdown", ({ x, y, pointerId }) => {
    document.body.setPointerCapture(pointerId);
    dragStart = { x, y };
  });
  addEventListener("pointermove", ({ x, y }) => {
    if (dragStart === undefined || distanceBetween(dragStart, { x, y }) < DRAG_PIXELS) return;
    onInput(directionTo(dragStart, { x, y }));
    dragStart = { x, y };
  });
  addEventListener("pointerup", endDrag);
  addEventListener("pointercancel", endDrag);
}
