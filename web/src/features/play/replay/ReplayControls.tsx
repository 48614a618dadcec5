import "./replay.css";
import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect } from "preact/hooks";
import type { Position } from "../../../../../sdk/board/host";
import type { PastState } from "../../../../../sdk/board/localTable";
import { t } from "../../../ui/language";
import { Glyph } from "../board/Glyph";
import { stepsOf } from "./steps";

/** How long a playing replay stays at each step. */
const STEP_MS = 1_800;

interface ReplayControlsProps {
  readonly history: readonly PastState[];
  /** If true, the replay plays from the start. Otherwise, it waits at the last step. */
  readonly autoplays?: boolean;
  /** How long each step is shown, in milliseconds. */
  readonly stepMs?: number | undefined;
  /** Called with the index in `history` of the state to show. */
  readonly onShow: (index: number) => void;
}

/** Returns the `BoardFrame` properties that show one state of a game's history, as seen from a seat. */
export function positionsAt(history: readonly PastState[], index: number, view: Pick<Position, "seat" | "seats">) {
  const [earlier, position] = [history[index - 1], history[index]].map(
    (past): Position | undefined =>
      past && { ...view, state: past.state, shares: past.shares, note: null, canPlay: false },
  );
  return { earlier, position };
}

/** The buttons and the slider that play a game's history, or step through it. */
export function ReplayControls({ history, autoplays = false, stepMs = STEP_MS, onShow }: ReplayControlsProps) {
  const steps = stepsOf(history);
  const chosen = useSignal(autoplays ? 0 : undefined);
  const isStarted = useSignal(autoplays);
  const last = steps.length - 1;
  const at = chosen.value ?? last;
  const isPlaying = isStarted.value && at < last;
  useLayoutEffect(() => onShow(steps[at] ?? 0), [steps[at]]);
  useEffect(() => {
    const timer = isPlaying
      ? setTimeout(() => {
          chosen.value = at + 1;
        }, stepMs)
      : undefined;
    return () => clearTimeout(timer);
  }, [isPlaying, at]);
  const go = (step: number, plays = false): void => {
    chosen.value = Math.max(0, Math.min(step, last));
    isStarted.value = plays;
  };
  // The step buttons use `aria-disabled`, because a disabled button would lose the keyboard focus at either end.
  return (
    <div class="replay-controls" role="group" aria-label={t("Replay")}>
      <button aria-label={t("Previous step")} aria-disabled={at === 0} onClick={() => go(at - 1)}>
        <Glyph name="previous" />
      </button>
      <button
        class="primary"
        aria-label={isPlaying ? t("Pause") : t("Play the replay")}
        onClick={() => go(at === last ? 0 : at, !isPlaying)}
      >
        <Glyph name={isPlaying ? "pause" : "play"} />
      </button>
      <button aria-label={t("Next step")} aria-disabled={at === last} onClick={() => go(at + 1)}>
        <Glyph name="next" />
      </button>
      <input
        type="range"
        aria-label={t("Step")}
        min={0}
        max={last}
        value={at}
        onInput={({ currentTarget }) => go(Number(currentTarget.value))}
      />
      <small aria-hidden="true">
        {at}/{last}
      </small>
    </div>
  );
}
