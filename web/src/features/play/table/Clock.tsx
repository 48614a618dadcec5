import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { clockOf, secondsUntil } from "./format";

const HURRY_SECONDS = 15;

/** Counts down to a deadline. */
export function Clock({ deadline }: { readonly deadline: bigint }) {
  const ticks = useSignal(0);
  useEffect(() => {
    const timer = setInterval(() => ticks.value++, 1_000);
    return () => clearInterval(timer);
  }, []);
  const left = secondsUntil(deadline);
  return (
    <strong key={ticks.value} class={left < HURRY_SECONDS ? "clock problem" : "clock"} role="timer" translate={false}>
      {clockOf(left)}
    </strong>
  );
}
