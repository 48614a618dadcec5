import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../../protocol/contractAbi";
import { decodeCallResult } from "../../../runtime/chain/callResult";
import type { StateReader, VerifiedBlock } from "../../../runtime/ports";

/** Calls one contract's view functions at finalized blocks, without trusting any single RPC endpoint. */
export class ContractView<Abi extends AbiTypes> {
  constructor(
    private readonly contract: ContractAbi<Abi>,
    private readonly address: string,
    private readonly reader: StateReader,
  ) {}

  /** Returns the result of a view function at the end of a final block. */
  async read<Name extends FunctionName<Abi>>(
    name: Name,
    args: Args<Abi, Name>,
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<Returned<Abi, Name>> {
    const data = this.contract.encodeFunctionData(name, args);
    const response = await this.reader.callAt(this.address, data, block, signal);
    return decodeCallResult(this.contract, name, response);
  }
}
