import { dataLength, formatEther } from "ethers";

/** A transaction that a dry run did not send. Amounts are in wei. */
export interface PreviewedTransaction {
  readonly description: string;
  readonly layer: 1 | 2;
  readonly from: string;
  /** On layer 2, this is the rollup's address. */
  readonly to: string;
  readonly value: bigint;
  /** The calldata, or the unsigned transaction on layer 2. */
  readonly data: string;
  /** The kind and the fields of a layer 2 transaction. */
  readonly fields?: Readonly<Record<string, unknown>>;
  /** The estimated gas. It is absent if it cannot be estimated. */
  readonly gas?: bigint;
  /** The cost of that gas at the current price. */
  readonly cost?: bigint;
  /** Why the transaction was not simulated. It is absent if the simulation succeeded. */
  readonly notSimulated?: string;
}

/** Longer data, such as a contract's code, is printed in full only by `--json`. */
const MAX_PRINTED_BYTES = 2_048;
const BEGINNING_LENGTH = 66;

function showData(data: string): string {
  const bytes = dataLength(data);
  return bytes > MAX_PRINTED_BYTES ? `${data.slice(0, BEGINNING_LENGTH)}… (${bytes} bytes)` : data;
}

export function describeTransaction(transaction: PreviewedTransaction, number: number, symbol: string): string {
  const { description, layer, from, to, value, data, fields = {}, gas, cost = 0n, notSimulated } = transaction;
  const named = Object.entries(fields).map(([name, field]) => `${name} ${String(field)}`);
  const content =
    layer === 1
      ? [`from ${from} to ${to}, value ${formatEther(value)} ${symbol}`, `data ${showData(data)}`]
      : [`from ${from} on layer 2: ${named.join(", ")}`];
  const outcome = notSimulated === undefined ? "simulated" : `not simulated: ${notSimulated}`;
  const price = gas === undefined ? "" : `; about ${gas} gas, ${formatEther(cost)} ${symbol}`;
  return [`${number}. ${description}`, ...content, outcome + price].join("\n   ");
}
