import { ROLLUP } from "../../../protocol/abi/rollup";
import { encodeTransaction } from "../../../protocol/layer2/transactions/transactions";
import { AMPLE_PRICE, type Actor, type Call } from "./actor";

/**
 * Number of L1 queue entries per flood. They take four batches to process, and create enough backlog to raise the queue
 * fee.
 */
const ENTRIES = 512;
const AT_ONCE = 64;
const GAS_LIMIT = 250_000n;

/** Builds the call that forces a transaction into the L1 queue, with enough value to cover any queue fee. */
export function forcing(rollup: string, transaction: Uint8Array): Call {
  return {
    to: rollup,
    data: ROLLUP.encodeFunctionData("force", [transaction]),
    value: AMPLE_PRICE,
    gasLimit: GAS_LIMIT,
  };
}

/** Floods the L1 queue with forced timeout claims, the transaction type that adds the most backlog. */
export class Flooder {
  /** Number of entries that were mined. A reorg may have undone some of them. */
  queued = 0;

  /** @param session Leaf index of any game session. */
  constructor(
    private readonly actor: Actor,
    private readonly rollup: string,
    private readonly session: number,
  ) {}

  async flood(signal: AbortSignal): Promise<void> {
    const call = forcing(this.rollup, encodeTransaction({ kind: "SessionTimeout", session: this.session }));
    for (let sent = 0; sent < ENTRIES; sent += AT_ONCE) {
      // Other disturbances can prevent some of these transactions from being mined.
      const mined = await this.actor.sendAll(Array<Call>(AT_ONCE).fill(call), signal).catch(() => []);
      this.queued += mined.length;
      signal.throwIfAborted();
    }
  }
}
