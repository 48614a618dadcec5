import { signal, useSignal, type Signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { UserFacingError, isPending, mayHaveGone } from "../ui/userFacingError";
import { explain } from "./explain";
import { readAgain } from "./queries";
import { t } from "../ui/language";
import { showToast } from "../ui/showToast";
import { toast } from "../ui/Toast";

/** Number of actions currently running in this tab. */
export const running = signal(0);

/** Number of actions that this tab has started. */
let started = 0;

export const progressSheet: {
  /** Closes the sheet once the page behind it has been painted. It is set only while a progress sheet is open. */
  close?: (() => Promise<void>) | undefined;
  /** Resolves when the latest progress sheet has closed, also if the user has hidden it. */
  closed?: Promise<unknown>;
} = {};

export interface ActionState {
  readonly isBusy: boolean;
  readonly problem: string | undefined;
  /**
   * Runs an action, unless one is already running. The action may resolve to a success message, which is shown once the
   * page shows the action's effects.
   */
  run(action: () => Promise<string | void>): void;
}

export function useAction(): ActionState {
  const isBusy = useSignal(false);
  const problem = useSignal<string | undefined>(undefined);
  const isMounted = useRef(true);
  useEffect(
    () => () => {
      isMounted.current = false;
    },
    [],
  );
  const fail = async (error: unknown): Promise<void> => {
    const text = await explain(error);
    const refreshing = refreshPage();
    // The error waits for the new data only as long as a progress sheet covers the page.
    await Promise.race([refreshing, progressSheet.closed]);
    const path = location.pathname;
    const latest = started;
    problem.value = text;
    // The new data can remove the form together with its error, for example if someone else has bought the item.
    // The error then becomes a toast, unless the user has gone on to another action.
    void refreshing.then(() => isMounted.current || started > latest || showToast(text, path, window));
  };
  const run = async (action: () => Promise<string | void>): Promise<void> => {
    if (isBusy.value) return;
    isBusy.value = true;
    problem.value = undefined;
    toast.value = undefined;
    running.value++;
    started++;
    let outcome: string | undefined;
    try {
      const text = await action();
      if (text) outcome = t("Done: {text}", { text });
      const refreshing = refreshPage();
      if (text || progressSheet.close) await refreshing;
    } catch (error) {
      if (isPending(error)) outcome = error.message;
      const isCancelled = error instanceof UserFacingError && error.code === "CANCELLED";
      if (isCancelled || outcome) void readAgain();
      else await fail(error);
    }
    isBusy.value = false;
    running.value--;
    await progressSheet.close?.();
    if (outcome) showToast(outcome, location.pathname, window);
  };
  return { isBusy: isBusy.value, problem: problem.value, run: (action) => void run(action) };
}

/** Fetches all data again, and resolves once the page shows it. */
async function refreshPage(): Promise<void> {
  void readAgain();
  await import("./settlePage").then(({ settlePage }) => settlePage()).catch(() => undefined);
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
