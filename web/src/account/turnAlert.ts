import { signal } from "@preact/signals";

/** True while the player is being alerted to their turn. */
export const isTurnAlerted = signal(false);
