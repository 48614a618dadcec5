import { hexlify } from "ethers";
import type { Loan } from "../../protocol/layer2/loan";
import { encodeTransaction, readSigned, type Transaction } from "../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../protocol/layer2/wireFormat";
import type { L2Signer } from "../../sdk/layer2/l2Signer";
import { RecordedSequencer, type SubmittingCommand } from "../../sdk/records/recordedSequencer";
import type { Fetch } from "../../sdk/transport/fetch";
import type { DryRun } from "./dryRun";

export interface PreviewingCommand extends SubmittingCommand {
  readonly dryRun: DryRun;
  /** Returns the sender's address. A task that only reads never calls it, and so needs no account. */
  from(): Promise<string>;
}

/** A client of the sequencer that only reads. It shows the first thing that it should sign or send, and ends the dry run. */
export class PreviewSequencer extends RecordedSequencer {
  constructor(
    baseUrl: string,
    fetcher: Fetch,
    private readonly previewing: PreviewingCommand,
  ) {
    super(baseUrl, fetcher, previewing);
  }

  override recording({ address }: L2Signer): L2Signer {
    return { address, sign: (transaction) => this.stopAtTransaction(transaction) };
  }

  override async submit([bytes = new Uint8Array()]: readonly Uint8Array[]): Promise<never> {
    const decoded = readSigned(new WireReader(bytes));
    if (decoded === undefined) throw new TypeError("Expected an encoded layer 2 transaction");
    return this.stopAtTransaction(decoded.transaction);
  }

  override lend(loan: Loan): Promise<never> {
    return this.stopAt({ kind: "Loan", ...loan }, "0x");
  }

  private stopAtTransaction(transaction: Transaction): Promise<never> {
    return this.stopAt(transaction, hexlify(encodeTransaction(transaction)));
  }

  private async stopAt(content: { readonly kind: string }, data: string): Promise<never> {
    const { previewing } = this;
    const entries = Object.entries<unknown>(content).map(([name, value]) => [
      name,
      value instanceof Uint8Array ? hexlify(value) : value,
    ]);
    previewing.dryRun.addTransaction({
      description: previewing.takeConfirmed() ?? `Send the ${content.kind} transaction on layer 2`,
      layer: 2,
      from: await previewing.from(),
      to: previewing.rollup,
      value: 0n,
      data,
      fields: Object.fromEntries(entries) as Record<string, unknown>,
      gas: 0n,
      cost: 0n,
      notSimulated: "the sequencer checks a transaction only when it executes it",
    });
    return previewing.dryRun.stop();
  }
}
