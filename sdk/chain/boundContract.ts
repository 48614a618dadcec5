import type {
  AbiTypes,
  Args,
  ContractAbi,
  Decoded,
  EventFields,
  EventName,
  FunctionName,
  Returned,
} from "../../protocol/contractAbi";
import type { SdkError } from "../errors";
import { decodeRevert, revertError, type KnownErrors, type PreparedCall } from "./preparedCall";

/** Executes `eth_call`. An ethers provider or a connected ethers signer is a `ChainReader`. */
export interface ChainReader {
  /**
   * Returns the call's result as a hex string. If the call reverts, the thrown error must contain the revert data. A
   * request without `to` runs its data as creation code, which reads many values at once.
   */
  call(request: { to?: string; data: string; from?: string }): Promise<string>;
  /** A signer's provider. It is used in the signer's place, because a signer can only simulate its own calls. */
  readonly provider?: Pick<ChainReader, "call"> | null;
}

/** Finds a contract's address by its name. A `DeploymentFile` is a `ContractAddresses`. */
export interface ContractAddresses {
  /** Throws if the deployment has no contract with this name. */
  contract(name: string): { readonly address: string };
  /** The name and address of each contract, which clients refuse as receivers unless it is a treasury. */
  readonly known?: readonly (readonly [name: string, address: string])[];
}

/** A contract at an address, which reads its functions and prepares calls to them. */
export class BoundContract<Abi extends AbiTypes> {
  private readonly constants = new Map<string, unknown>();

  constructor(
    readonly address: string,
    private readonly abi: ContractAbi<Abi>,
    private readonly reader: ChainReader,
    private readonly errors: KnownErrors,
  ) {}

  /**
   * Calls a function without sending a transaction. Returns its only result, or all of them if it has several.
   *
   * @param from The sender to simulate.
   * @throws `CHAIN_REVERTED` if the call reverts. Any other error of the reader is passed on unchanged.
   */
  async read<Name extends FunctionName<Abi>>(
    method: Name,
    args: Args<Abi, Name>,
    from?: string,
  ): Promise<Returned<Abi, Name>> {
    const request = { to: this.address, data: this.abi.encodeFunctionData(method, args), ...(from && { from }) };
    const result = await (this.reader.provider ?? this.reader).call(request).catch((error: unknown) => {
      throw decodeRevert(error, this.errors) ?? error;
    });
    return this.abi.decodeReturned(method, result);
  }

  /** Like `read`, for a result that never changes. Only the first call makes a request. */
  async constant<Name extends FunctionName<Abi>>(method: Name, args: Args<Abi, Name>): Promise<Returned<Abi, Name>> {
    const key = [method, ...args].join();
    if (!this.constants.has(key)) this.constants.set(key, await this.read(method, args));
    return this.constants.get(key) as Returned<Abi, Name>;
  }

  /** Decodes the events of one name that this contract emitted. */
  events<Name extends EventName<Abi>>(
    name: Name,
    logs: readonly { readonly address: string; readonly topics: readonly string[]; readonly data: string }[],
  ): readonly Decoded<EventFields<Abi, Name>>[] {
    const { topicHash } = this.abi.getEvent(name);
    return logs
      .filter(({ address, topics }) => address.toLowerCase() === this.address.toLowerCase() && topics[0] === topicHash)
      .map((log) => this.abi.decodeEventLog(name, log));
  }

  /** Creates the error for a call that is certain to revert. Its cause has the revert data, as a provider's error would. */
  revert<Name extends keyof Abi["errors"] & string>(name: Name, args: Abi["errors"][Name]): SdkError {
    return revertError(this.errors, name, args, { data: this.abi.dynamic.encodeErrorResult(name, args) });
  }

  /** Encodes a call, with the native value and the approval that it needs. */
  prepare<Name extends FunctionName<Abi>>(
    method: Name,
    args: Args<Abi, Name>,
    needs: Partial<Pick<PreparedCall, "value" | "approval">> = {},
  ): PreparedCall {
    const data = this.abi.encodeFunctionData(method, args);
    return { to: this.address, data, value: 0n, ...needs, errors: this.errors };
  }
}
