import { PITCH_METRES } from "../../../../../protocol/files/scene";
import type { Pose } from "../../../../../protocol/nostr/nostr";

/** The distance between two visitors who arrive at the same place, in metres. */
const GAP_METRES = 1.2;
/** The places on the street at which a visitor can arrive, as distances east of the middle. The nearest come first. */
const PLACES = [1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6].map((steps) => steps * GAP_METRES);
/** Number of free places from which a newcomer picks, so that two who arrive at once rarely pick the same one. */
const CHOICES = 3;

/**
 * Returns the place to which a newcomer should move because another visitor is in the way, in metres east of the middle
 * of the street. Returns undefined if the newcomer has room, or if the street is full.
 */
export function freePlace([x, , z]: Pose, others: readonly Pose[], random = Math.random): number | undefined {
  const isFree = (east: number): boolean =>
    others.every((other) => Math.hypot(other[0] - east, other[2] - z) > 0.8 * GAP_METRES);
  if (isFree(x)) return undefined;
  const middle = PITCH_METRES * Math.round(x / PITCH_METRES);
  const free = PLACES.filter((east) => isFree(middle + east)).slice(0, CHOICES);
  return free[Math.floor(random() * free.length)];
}
