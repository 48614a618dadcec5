import type { TableSettings } from "../../../../protocol/api/lobby";

/** The time for which a player's confirmation of an invitation is valid. */
const CONFIRMED_MS = 600_000;
/** The time after their last input for which a player can be seated with a wager. */
const ACTIVE_MS = 60_000;

/** The events that show that somebody is at the device. A visible page does not, because people walk away from it. */
export const INPUT_EVENTS = ["pointerdown", "pointermove", "keydown", "wheel"] as const;

export interface Confirmation {
  /** The settings that the player agreed to. The site cannot replace them by reporting others later. */
  readonly settings: TableSettings;
  /** The time at which the player agreed, in Unix milliseconds. */
  readonly confirmedAt: number;
}

/**
 * Returns true if a player may still be seated without being asked again.
 * @param activeAt The time of the player's last input, in Unix milliseconds like `now`.
 */
export const isPresent = ({ settings, confirmedAt }: Confirmation, activeAt: number, now: number): boolean =>
  now < confirmedAt + CONFIRMED_MS && (settings.stake === "0" || now < Math.max(confirmedAt, activeAt) + ACTIVE_MS);
