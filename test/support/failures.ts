interface Coded {
  readonly code?: string;
  readonly context?: { readonly error?: string };
}

/** Returns the code with which `work` fails, or "done". An error without a code is thrown. */
export const codeOf = (work: Promise<unknown>): Promise<string> =>
  work.then(() => "done").catch((error: Coded) => error.code ?? Promise.reject(error));

/** As `codeOf`, but returns the contract's or the sequencer's own error if there is one. */
export const failureOf = (work: Promise<unknown>): Promise<string> =>
  work.then(() => "done").catch((error: Coded) => error.context?.error ?? codeOf(work));
