import { ROLLUP } from "../../../protocol/abi/rollup";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { AMPLE_PRICE, type Actor, type Call } from "./actor";

/** Four batches' share of the queue, and a backlog that raises the price. */
const ENTRIES = 512;
const AT_ONCE = 64;
const GAS_LIMIT = 250_000n;

/** Returns the call that forces a transaction at any price. */
export function forcing(rollup: string, transaction: Uint8Array): Call {
  return {
    to: rollup,
    data: ROLLUP.encodeFunctionData("force", [transaction]),
    value: AMPLE_PRICE,
    gasLimit: GAS_LIMIT,
  };
}

/** Floods layer 2's queue with forced time-outs, for which its clock charges most. */
export class Flooder {
  /** Entries that were mined; a reorg may have undone some. */
  queued = 0;

  /** @param session Leaf of any session. */
  constructor(
    private readonly actor: Actor,
    private readonly rollup: string,
    private readonly session: number,
  ) {}

  async flood(signal: AbortSignal): Promise<void> {
    const call = forcing(this.rollup, encodeTransaction({ kind: "SessionTimeout", session: this.session }));
    for (let sent = 0; sent < ENTRIES; sent += AT_ONCE) {
      // Other disturbances keep some out of blocks.
      const mined = await this.actor.sendAll(Array<Call>(AT_ONCE).fill(call), signal).catch(() => []);
      this.queued += mined.length;
      signal.throwIfAborted();
    }
  }
}
