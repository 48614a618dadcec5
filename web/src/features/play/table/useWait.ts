import { useMemo, useRef, useState } from "preact/hooks";

/** Measures the time from the player's last action to the beginning of the turn that ends at `deadline`. */
export function useWait(deadline: bigint) {
  const actedAt = useRef(Date.now());
  const [returns, setReturns] = useState(0);
  const moved = (): void => {
    actedAt.current = Date.now();
  };
  const returned = (): void => {
    moved();
    setReturns(returns + 1);
  };
  const seconds = useMemo(() => (Date.now() - actedAt.current) / 1_000, [deadline, returns]);
  return { seconds, moved, returned };
}
