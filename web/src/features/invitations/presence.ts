import type { TableSettings } from "../../../../protocol/api/lobby";

/** The time after their last input for which a player stays ready, at a free table and with a wager. */
const ACTIVE_MS = { free: 600_000, wager: 60_000 } as const;
/** The longest time for which one tap keeps a player ready for a game with a wager. */
const CONFIRMED_MS = 600_000;

/** The events that show that somebody is at the device. A visible page does not, because people walk away from it. */
export const INPUT_EVENTS = ["pointerdown", "pointermove", "keydown", "wheel"] as const;

export interface Confirmation {
  /** The settings that the player agreed to. The site cannot replace them by reporting others later. */
  readonly settings: TableSettings;
  /** The time at which the player became ready, in Unix milliseconds. */
  readonly confirmedAt: number;
}

/**
 * Returns true if a player may still be seated without being asked again.
 * @param activeAt The time of the player's last input, in Unix milliseconds like `now`.
 */
export function isPresent({ settings, confirmedAt }: Confirmation, activeAt: number, now: number): boolean {
  const idleMs = now - Math.max(confirmedAt, activeAt);
  if (settings.stake === "0") return idleMs < ACTIVE_MS.free;
  return idleMs < ACTIVE_MS.wager && now < confirmedAt + CONFIRMED_MS;
}
