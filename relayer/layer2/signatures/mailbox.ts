import { ITEM_BYTES, RESULT_BYTES } from "./signatureBatch";

/** The states of a `Mailbox`. */
export const [EMPTY, OFFERED, TAKEN, DONE] = [0, 1, 2, 3];

/**
 * Shared memory through which one thread hands a signature to another. A message between threads would take as long as
 * the recovery itself.
 *
 * Only the offering thread writes `item`, and never in the states `OFFERED` and `TAKEN`. Only the recovering thread
 * writes `result`, and only in the state `TAKEN`.
 */
export class Mailbox {
  readonly state: Int32Array;
  /** One signature, in the format of `packItems`. */
  readonly item: Uint8Array;
  /** One signer, in the format of `processItems`. */
  readonly result: Uint8Array;

  constructor(readonly buffer = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT + ITEM_BYTES + RESULT_BYTES)) {
    this.state = new Int32Array(buffer, 0, 1);
    this.item = new Uint8Array(buffer, this.state.byteLength, ITEM_BYTES);
    this.result = new Uint8Array(buffer, this.state.byteLength + ITEM_BYTES, RESULT_BYTES);
  }

  is(state: number): boolean {
    return Atomics.load(this.state, 0) === state;
  }

  /** Sets the state, and wakes the other thread if it sleeps. */
  set(state: number): void {
    Atomics.store(this.state, 0, state);
    Atomics.notify(this.state, 0);
  }

  /** Atomically changes the state to `to` if it is `from`. Returns true if it did. */
  change(from: number, to: number): boolean {
    return Atomics.compareExchange(this.state, 0, from, to) === from;
  }

  /** Busy-waits for a state for at most `milliseconds`. Returns true if the state was reached. */
  spinUntil(state: number, milliseconds: number): boolean {
    const end = performance.now() + milliseconds;
    while (!this.is(state)) if (performance.now() > end) return false;
    return true;
  }

  /** Blocks the thread until the mailbox has a state. */
  sleepUntil(state: number): void {
    for (let now; (now = Atomics.load(this.state, 0)) !== state;) Atomics.wait(this.state, 0, now);
  }
}
