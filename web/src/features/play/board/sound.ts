import { signal } from "@preact/signals";

/**
 * Sound effects as ZzFX parameter lists: volume, randomness, frequency, attack, sustain, release, shape, and so on up
 * to pitch jump and pitch jump time.
 */
const SOUNDS = {
  begin: [0.6, 0, 392, 0.01, 0.2, 0.3, 1, 1, 0, 0, 196, 0.1],
  turn: [0.4, 0, 660, 0.005, 0.02, 0.12, 0],
  won: [0.6, 0, 523, 0.01, 0.3, 0.4, 1, 1, 0, 0, 262, 0.08, 0.16],
  drawn: [0.5, 0, 392, 0.01, 0.15, 0.3, 1],
  lost: [0.5, 0, 294, 0.01, 0.2, 0.4, 1, 1, 0, 0, -74, 0.15],
} as const;

export const isMuted = signal(localStorage.getItem("muted") !== null);

export function mute(muted: boolean): void {
  isMuted.value = muted;
  if (muted) localStorage.setItem("muted", "");
  else localStorage.removeItem("muted");
}

/** Plays a sound effect, unless the player has muted sounds or has not interacted with the page yet. */
export function sound(name: keyof typeof SOUNDS): void {
  if (isMuted.value || !navigator.userActivation?.hasBeenActive) return;
  import("zzfx").then(({ zzfx }) => zzfx(...SOUNDS[name])).catch(() => undefined);
}
