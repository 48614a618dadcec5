import type { Interface } from "ethers";
import { contractAnswer } from "../../../runtime/chain/contractAnswer";
import type { StateReader, VerifiedBlock } from "../../../runtime/ports";

/** Reads one contract at final blocks, without trust in a single endpoint. */
export class ContractView {
  constructor(
    private readonly contract: Interface,
    private readonly address: string,
    private readonly reader: StateReader,
  ) {}

  /** Returns the first return value of a view function at the end of a final block. */
  async read<Value>(name: string, args: readonly unknown[], block: VerifiedBlock, signal: AbortSignal): Promise<Value> {
    const data = this.contract.encodeFunctionData(name, args);
    const answer = await this.reader.callAt(this.address, data, block, signal);
    return contractAnswer(this.contract, name, answer);
  }
}
