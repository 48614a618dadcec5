import { signal, useSignal, type Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { UserFacingError, isPending, mayHaveGone } from "../ui/userFacingError";
import { explain } from "./explain";
import { readAgain } from "./queries";
import { lastDone } from "../ui/Toast";

/** Number of actions currently running in this tab. */
export const running = signal(0);

export interface ActionState {
  readonly isBusy: boolean;
  readonly problem: string | undefined;
  /** Runs an action, unless one is already running. The action may resolve to a success message to show. */
  run(action: () => Promise<string | void>): void;
}

export function useAction(): ActionState {
  const isBusy = useSignal(false);
  const problem = useSignal<string | undefined>(undefined);
  const run = async (action: () => Promise<string | void>): Promise<void> => {
    if (isBusy.value) return;
    isBusy.value = true;
    problem.value = undefined;
    lastDone.value = undefined;
    running.value++;
    try {
      const text = await action();
      if (text) lastDone.value = { text, path: location.pathname };
    } catch (error) {
      const isCancelled = error instanceof UserFacingError && error.code === "CANCELLED";
      if (isPending(error)) lastDone.value = { text: error.message, path: location.pathname, isPending: true };
      else if (!isCancelled) problem.value = await explain(error);
    }
    isBusy.value = false;
    running.value--;
    void readAgain();
  };
  return { isBusy: isBusy.value, problem: problem.value, run: (action) => void run(action) };
}

export function Failure({ problem }: { readonly problem: string | undefined }) {
  return problem === undefined ? null : (
    <p key={problem} class="problem" role="alert">
      {problem}
    </p>
  );
}

interface ActionProps {
  readonly label: string;
  readonly action: () => Promise<string | void>;
  readonly look?: "primary" | "plain" | undefined;
  /**
   * A field to clear once the transaction may have been sent, so that a second click does not pay twice. It is not
   * cleared if the user has edited it since.
   */
  readonly clears?: Signal<string>;
  /** Fields of the form. */
  readonly children?: ComponentChildren;
}

/**
 * A form with a single submit button. While busy, the button uses `aria-disabled`, because a disabled button would lose
 * the focus.
 */
export function ActionForm({ label, action, look, clears, children }: ActionProps) {
  const { isBusy, problem, run } = useAction();
  const submit = async (): Promise<string | void> => {
    const sent = clears?.value;
    const clear = (): void => {
      if (clears && clears.value === sent) clears.value = "";
    };
    const done = await action().catch((error: unknown) => {
      if (mayHaveGone(error)) clear();
      throw error;
    });
    clear();
    return done;
  };
  return (
    <form
      class="action"
      onSubmit={(event) => {
        event.preventDefault();
        run(submit);
      }}
    >
      {children}
      {/* Ignore the second click of a double click, which could trigger the next action if this one ends quickly. */}
      <button
        class={look}
        aria-disabled={isBusy}
        aria-busy={isBusy}
        onClick={(event) => event.detail > 1 && event.preventDefault()}
      >
        {/* Browser page translation replaces text nodes, so the key creates a new element when the label changes. */}
        <span key={label}>{label}</span>
      </button>
      <Failure problem={problem} />
    </form>
  );
}
