import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { GameWithRules } from "../../../../../../protocol/api/hostedGames";
import { rulesOfCode } from "../../../../../../sdk/rules/ruleBook";
import { causeBetween, type EndingCause, type Step } from "./endingCause";

/** Returns the cause of a table's latest step, which is how the game ended if it is over. */
export function useEndingCause({ code, callGas }: GameWithRules, session: Step, finalState: string | undefined) {
  const steps = useRef<readonly Step[]>([]);
  const found = useSignal<{ readonly state: string; readonly cause: EndingCause | undefined } | undefined>(undefined);
  if (steps.current.at(-1)?.state !== session.state) steps.current = [...steps.current.slice(-1), session];
  const [before, after] = steps.current;
  const isOver = after !== undefined && after.state === finalState;
  useEffect(() => {
    if (!isOver || before === undefined) return;
    const find = async (): Promise<void> => {
      const cause = await causeBetween(await rulesOfCode(code, callGas), before, after);
      found.value = { state: after.state, cause };
    };
    // The indexer's events also show the cause.
    find().catch(() => undefined);
  }, [isOver, finalState]);
  return found.value?.state === finalState ? found.value?.cause : undefined;
}
