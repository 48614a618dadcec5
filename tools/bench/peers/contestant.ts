import type { TransactionReceipt } from "ethers";
import type { MeasuredProcess } from "./measuredProcess";

/** What a relayer's transaction was sent for. */
export type Step = "delivery" | "acknowledgment" | "other";

export interface Purpose {
  readonly step: Step;
  /** The number of messages that the transaction delivered or acknowledged. */
  readonly messages: number;
}

/** A protocol whose relayers carry 32-byte messages from the home chain to the remote chain. */
export interface Contestant {
  readonly processes: readonly MeasuredProcess[];
  /** The lowercase addresses of the accounts from which the relayers send. */
  readonly senders: readonly string[];
  readonly hasAcknowledgments: boolean;
  /**
   * Sends messages at once, and returns the receipts.
   * @param isUrgent Asks for messages whose acknowledgment does not wait for others.
   */
  send(count: number, isUrgent: boolean): Promise<readonly TransactionReceipt[]>;
  purposeOf(receipt: TransactionReceipt): Purpose;
  stop(): Promise<void>;
}
