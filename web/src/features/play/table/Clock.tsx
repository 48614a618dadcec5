import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { TableView } from "../../../../../sdk/site/table/tableView";
import { clockOf, secondsUntil, turnNoticeOf } from "./format";
import { Notice } from "./Notice";

const HURRY_SECONDS = 15;

/** Renders the component again every second. Returns the number of seconds for which it has been mounted. */
function useTicks(): number {
  const ticks = useSignal(0);
  useEffect(() => {
    const timer = setInterval(() => ticks.value++, 1_000);
    return () => clearInterval(timer);
  }, []);
  return ticks.value;
}

/** Explains an unusual turn. The text also changes while the table does not, because a deadline can pass. */
export function TurnNotice({ view }: { readonly view: TableView }) {
  useTicks();
  return <Notice text={turnNoticeOf(view)} />;
}

/** Counts down to a deadline. */
export function Clock({ deadline }: { readonly deadline: bigint }) {
  const ticks = useTicks();
  const left = secondsUntil(deadline);
  return (
    <strong key={ticks} class={left < HURRY_SECONDS ? "clock problem" : "clock"} role="timer" translate={false}>
      {clockOf(left)}
    </strong>
  );
}
