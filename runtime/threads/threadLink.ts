import type { Worker } from "node:worker_threads";
import { orAborted } from "../async/abort";
import { describeError } from "../errors";
import { packError, unpackError, type PackedError } from "./packedError";

// `comlink` and `birpc` are not used, because they neither pass an `AbortSignal` nor wait for running calls at
// shutdown.

/** Functions that one end of a link offers, by name. Arguments and results are copied. */
export type Offered = Readonly<Record<string, (...given: never[]) => unknown>>;

type Message =
  /** A function call. A call without an `id` gets no response. */
  | { readonly name: string; readonly given: readonly unknown[]; readonly id?: number; readonly hasSignal?: boolean }
  | { readonly aborted: number }
  | { readonly id: number; readonly response: unknown }
  | { readonly id: number; readonly error: PackedError };

/** Which messages of a link are sent in batches, so that they wake the other thread once. */
export interface Batching {
  /**
   * The functions whose calls and results are batched. Their values are copied only when the batch is sent, so they
   * must not change. Any other message is sent at once, after the batch.
   */
  readonly names: readonly string[];
  /** Returns the milliseconds until a new batch is sent. With 0, it is sent after this turn of the event loop. */
  readonly delayMs?: () => number;
}

/**
 * Thrown when the thread at the other end of a link has ended. A call that got no response may or may not have taken
 * effect.
 */
export class ThreadEnded extends Error {
  constructor(cause: unknown) {
    super(`the thread has ended: ${describeError(cause)}`, { cause });
    this.name = "ThreadEnded";
  }
}

/**
 * One end of a link over which two threads call each other's functions. An `AbortSignal` passed as the last argument is
 * forwarded to the other thread. `RelayerError` and `ContractRevert` keep their class when thrown across the link.
 */
export class ThreadLink<Other extends Offered> {
  private readonly asked = new Map<number, { resolve(response: unknown): void; reject(error: Error): void }>();
  private readonly responding = new Map<
    number,
    { readonly abort?: AbortController | undefined; readonly done: Promise<void> }
  >();
  private count = 0;
  private ended: ThreadEnded | undefined;
  private unsent: Message[] = [];
  private isScheduled = false;

  constructor(
    private readonly port: Pick<Worker, "postMessage"> & {
      on(event: "message", on: (got: readonly Message[]) => void): void;
    },
    private readonly own: Offered,
    private readonly batching: Batching = { names: [] },
  ) {
    port.on("message", (messages) => {
      for (const message of messages) this.receive(message);
    });
  }

  /** Calls a function of the other end. Rejects at once if its signal aborts, and with ThreadEnded after `end`. */
  async ask<Name extends keyof Other & string>(
    name: Name,
    ...given: Parameters<Other[Name]>
  ): Promise<Awaited<ReturnType<Other[Name]>>> {
    const last: unknown = given.at(-1);
    const signal = last instanceof AbortSignal ? last : undefined;
    signal?.throwIfAborted();
    if (this.ended !== undefined) throw this.ended;
    const id = this.count++;
    const response = new Promise((resolve, reject) => this.asked.set(id, { resolve, reject }));
    try {
      const hasSignal = signal !== undefined;
      this.post({ name, id, given: hasSignal ? given.slice(0, -1) : given, hasSignal }, name);
      return (await (signal === undefined ? response : orAborted(response, signal))) as Awaited<
        ReturnType<Other[Name]>
      >;
    } finally {
      this.asked.delete(id);
      if (signal?.aborted === true) this.post({ aborted: id });
    }
  }

  /** Calls a function in the other thread without waiting for a result. The function must not throw. */
  tell<Name extends keyof Other & string>(name: Name, ...given: Parameters<Other[Name]>): void {
    this.post({ name, given }, name);
  }

  /**
   * Closes the link after the other thread has ended. Rejects this thread's pending calls, aborts the calls that the
   * other thread made, and resolves when those have finished.
   */
  async end(cause: unknown): Promise<void> {
    this.ended ??= new ThreadEnded(cause);
    const ended = this.ended;
    for (const { reject } of this.asked.values()) reject(ended);
    const responding = [...this.responding.values()];
    for (const { abort } of responding) abort?.abort(ended);
    await Promise.all(responding.map(({ done }) => done));
  }

  /** @param name The function that the message calls or has the result of. */
  private post(message: Message, name = ""): void {
    if (this.ended !== undefined) return;
    if (!this.batching.names.includes(name)) {
      this.flush();
      return this.port.postMessage([message]);
    }
    this.unsent.push(message);
    if (this.isScheduled) return;
    this.isScheduled = true;
    const send = (): void => {
      this.isScheduled = false;
      this.flush();
    };
    const delayMs = this.batching.delayMs?.() ?? 0;
    if (delayMs > 0) setTimeout(send, delayMs);
    else setImmediate(send);
  }

  private flush(): void {
    const { unsent } = this;
    if (unsent.length === 0 || this.ended !== undefined) return;
    this.unsent = [];
    this.port.postMessage(unsent);
  }

  private receive(message: Message): void {
    if (this.ended !== undefined) return;
    if ("aborted" in message) return this.responding.get(message.aborted)?.abort?.abort();
    if ("error" in message) return this.asked.get(message.id)?.reject(unpackError(message.error));
    if ("response" in message) return this.asked.get(message.id)?.resolve(message.response);
    const { name, given, id, hasSignal } = message;
    const offered = this.own[name] as (...all: readonly unknown[]) => unknown;
    if (id === undefined) return void offered(...given);
    const abort = hasSignal === true ? new AbortController() : undefined;
    const run = async (): Promise<void> =>
      this.post({ id, response: await offered(...given, ...(abort ? [abort.signal] : [])) }, name);
    const done = run()
      .catch((error: unknown) => this.post({ id, error: packError(error) }))
      .finally(() => this.responding.delete(id));
    this.responding.set(id, { abort, done });
  }
}
