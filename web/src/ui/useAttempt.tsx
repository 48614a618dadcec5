import { useSignal } from "@preact/signals";
import { inWords } from "../shell/words";

/** State of a button's action: running, and its last error. */
export interface Attempt {
  readonly isBusy: boolean;
  readonly error: unknown;
  /** Runs an action, one at a time; {@link Problem} shows the error that it throws. */
  readonly run: (action: () => Promise<void>) => Promise<void>;
}

export function useAttempt(): Attempt {
  const isBusy = useSignal(false);
  const error = useSignal<unknown>(undefined);
  return {
    isBusy: isBusy.value,
    error: error.value,
    run: async (action) => {
      if (isBusy.value) return;
      isBusy.value = true;
      error.value = undefined;
      try {
        await action();
      } catch (thrown) {
        error.value = thrown;
      } finally {
        isBusy.value = false;
      }
    },
  };
}

/** Shows an error as a sentence; empty without one. */
export function Problem({ error }: { readonly error: unknown }) {
  if (error === undefined) return null;
  return (
    <p class="problem" role="alert">
      {inWords(error)}
    </p>
  );
}
