import { options } from "preact";

/** The longest time for which a press delays rendering. A press that ends elsewhere causes no click. */
const MAX_PRESS_MS = 1_000;

/**
 * Delays all rendering while a button or link is pressed, until its click has been handled. Otherwise, data that
 * arrives in between could move or replace the control, and the click would be lost.
 */
export function holdWhilePressed(): void {
  let press: Promise<unknown> = Promise.resolve();
  options.debounceRendering = (render) => void press.then(render);
  addEventListener("pointerdown", ({ target }) => {
    if ((target as Element).closest("a, button, label, summary") === null) return;
    press = new Promise((release) => {
      setTimeout(release, MAX_PRESS_MS);
      for (const type of ["click", "pointercancel"]) addEventListener(type, release, { once: true });
    });
  });
}
