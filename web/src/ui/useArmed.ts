import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

const ARM_MS = 700;

/**
 * Returns false for a short time after a component mounts, and true afterwards. Use it to ignore clicks that were meant
 * for whatever was on screen before.
 */
export function useArmed(ms = ARM_MS): boolean {
  const isArmed = useSignal(false);
  useEffect(() => {
    const timer = setTimeout(() => {
      isArmed.value = true;
    }, ms);
    return () => clearTimeout(timer);
  }, []);
  return isArmed.value;
}
