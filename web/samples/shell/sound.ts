import { useEffect } from "preact/hooks";

/** Sound effects as ZzFX parameter lists: volume, randomness, frequency, attack, sustain, release, and so on. */
const SOUNDS = {
  card: [0.35, 0.1, 520, 0.01, 0.01, 0.07, 4, 1, -8],
  knock: [0.7, 0.1, 190, 0, 0.01, 0.07, 1, 1, -6],
  latch: [0.6, 0.05, 110, 0, 0.03, 0.16, 2, 1, -1],
  coins: [0.45, 0.02, 1_320, 0, 0.28, 0.2, 1, 1.5, 0, 0, 440, 0.05, 0.11],
  setback: [0.45, 0, 262, 0.01, 0.1, 0.2, 1, 1, 0, 0, -66, 0.1],
  rattle: [0.4, 0.2, 700, 0, 0.35, 0.1, 4, 1, 0, 0, 0, 0, 0.08, 0, 0, 0, 0, 0.8, 0, 0.9],
  shout: [0.5, 0, 330, 0.01, 0.16, 0.2, 2, 1, 0, 0, 136, 0.07],
  beep: [0.4, 0, 440, 0.005, 0.06, 0.08, 1],
  crash: [0.7, 0.1, 90, 0, 0.05, 0.35, 4, 1.6, -1, 0, 0, 0, 0, 1.2, 0, 0.3],
} as const;

/** Sounds to play, each with its delay in milliseconds. */
export type Cues = Readonly<Partial<Record<keyof typeof SOUNDS, number>>>;

let isMuted = true;

/** Applies the host's mute switch. */
export const setMuted = (muted: boolean): void => {
  isMuted = muted;
};

/** Loading ZzFX creates an audio context, which browsers allow only after the player has used this frame. */
const synthesizer = async () => (isMuted || !navigator.userActivation?.hasBeenActive ? undefined : import("zzfx"));

// Safari starts an audio context only during a gesture.
for (const gesture of ["click", "keydown", "touchend"]) {
  addEventListener(gesture, () => {
    synthesizer()
      .then((loaded) => loaded?.ZZFX.audioContext.resume())
      .catch(() => undefined);
  });
}

/** Plays the cues whenever `event` changes to a truthy value. Cues that are still waiting are then dropped. */
export function useSounds(event: unknown, cues: Cues): void {
  useEffect(() => {
    const timers = Object.entries(SOUNDS).flatMap(([name, parameters]) => {
      const delay = cues[name as keyof Cues];
      const play = (): void =>
        void synthesizer()
          .then((loaded) => loaded?.zzfx(...parameters))
          .catch(() => undefined);
      return event && delay !== undefined ? [setTimeout(play, delay)] : [];
    });
    return () => timers.forEach(clearTimeout);
  }, [event]);
}
