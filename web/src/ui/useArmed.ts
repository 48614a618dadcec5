import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

const ARM_MS = 700;

/** False for a moment after a component appears: a click in that time was meant for what stood there before. */
export function useArmed(ms = ARM_MS): boolean {
  const isArmed = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => (isArmed.value = true), ms);
    return () => clearTimeout(timer);
  }, []);
  return isArmed.value;
}
