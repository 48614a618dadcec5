import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

const ARM_MS = 700;

/** False for a moment after a component appears: a click in that time was meant for what stood there before. */
export function useArmed(): boolean {
  const isArmed = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => (isArmed.value = true), ARM_MS);
    return () => clearTimeout(timer);
  }, []);
  return isArmed.value;
}
