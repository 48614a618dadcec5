import { toQuantity } from "ethers";
import type {
  AbiTypes,
  AnyAbi,
  Args,
  ContractAbi,
  FunctionName,
  FunctionTaking,
  Returned,
} from "../../../protocol/contractAbi";
import type { ListedChain } from "../../../protocol/api/onchainConfig";
import { revertData } from "../../../protocol/revertData";
import type { ChainReader } from "../../../sdk/chain/boundContract";
import type { PreparedCall } from "../../../sdk/chain/preparedCall";
import { t } from "../ui/language";
import { UserFacingError, dynamicCode } from "../ui/userFacingError";
import { Reverted } from "./reverted";
import { RpcError, type Rpc } from "./rpc";

export interface Chain extends ListedChain {
  readonly rpc: Rpc;
}

/** A transaction request without a sender. */
export interface Call {
  readonly chainId: number;
  readonly to: string;
  readonly data: string;
  readonly value?: bigint;
  /** Gas limit for a simulation. If omitted, the RPC endpoint's own limit applies. */
  readonly gas?: bigint;
  /** ABIs that define the errors with which the call may revert. */
  readonly errors?: readonly AnyAbi[];
}

/** Adapts a chain to the `ChainReader` interface that the SDK's clients read through. */
export const readerOf = (chain: Chain): ChainReader => ({
  call: (request) => chain.rpc("eth_call", request, "latest"),
});

/**
 * Converts a call prepared by one of the SDK's clients into a `Call`. It does not include a token approval, which
 * `spend` handles.
 */
export const callOn = ({ chainId }: Chain, { to, data, value, errors }: PreparedCall): Call => ({
  chainId,
  to,
  data,
  value,
  errors: errors.abis,
});

/** Returns the timestamp of the chain's latest block, in Unix seconds. */
export async function timeOf({ rpc }: Chain): Promise<bigint> {
  return BigInt((await rpc<{ readonly timestamp: string }>("eth_getBlockByNumber", "latest", false)).timestamp);
}

export async function getNativeBalance({ rpc }: Chain, account: string): Promise<bigint> {
  return BigInt(await rpc("eth_getBalance", account, "latest"));
}

/**
 * Returns true if an account is a contract. An EOA that delegates its code (EIP-7702) does not count, because it still
 * has a private key.
 */
export async function isContract({ rpc }: Chain, account: string): Promise<boolean> {
  const code = await rpc("eth_getCode", account, "latest");
  return code !== "0x" && !code.startsWith("0xef0100");
}

/**
 * Throws `NOT_A_RECEIVER` if the receiver is a contract on `origin`, such as a multisig, but not on `target`. No
 * private key controls that address on the target chain.
 */
export async function requireOnBoth(origin: Chain, target: Chain, receiver: string): Promise<void> {
  if (origin === target || !(await isContract(origin, receiver)) || (await isContract(target, receiver))) return;
  throw new UserFacingError("NOT_A_RECEIVER", receiverMissingText(target));
}

/** Returns the error message for a transfer whose receiver is a contract that does not exist on the target chain. */
export const receiverMissingText = (target: Chain): string =>
  t("The recipient is a contract that does not exist on {name}.", { name: target.name });

/**
 * Simulates a call without sending it, and returns its return data or, with `eth_estimateGas`, its gas estimate.
 * @throws Reverted if the call reverts.
 */
export async function simulate(
  { rpc }: Chain,
  { to, data, value = 0n, gas, errors = [] }: Call,
  from?: string,
  method: "eth_call" | "eth_estimateGas" = "eth_call",
): Promise<string> {
  try {
    return await rpc(
      method,
      { from, to, data, value: toQuantity(value), gas: gas && toQuantity(gas) },
      ...(method === "eth_call" ? ["latest"] : []),
    );
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    const selector = revertData(error)?.slice(0, 10);
    const isOutOfGas = gas !== undefined && /out ?of ?gas/i.test(error.message);
    if (selector === undefined && !isOutOfGas && !/revert/i.test(error.message)) throw error;
    const name = selector && errors.map((abi) => abi.dynamic.getError(selector)?.name).find(Boolean);
    throw new Reverted(name === undefined ? undefined : dynamicCode(name));
  }
}

/** A contract on a chain. */
export class Contract<Abi extends AbiTypes> {
  /** @param passedOn ABIs of the contracts that this contract calls, used to decode errors that bubble up from them. */
  constructor(
    readonly chain: Chain,
    readonly address: string,
    private readonly abi: ContractAbi<Abi>,
    private readonly passedOn: readonly AnyAbi[] = [],
  ) {}

  call<Name extends FunctionName<Abi>>(method: Name, args: Args<Abi, Name>, value = 0n): Call {
    const data = this.abi.encodeFunctionData(method, args);
    return { chainId: this.chain.chainId, to: this.address, data, value, errors: [this.abi, ...this.passedOn] };
  }

  /**
   * Calls a function without sending a transaction. Returns its single return value, or all of its return values by
   * name.
   * @throws Reverted if the call reverts.
   */
  read<Name extends FunctionTaking<Abi, []>>(method: Name): Promise<Returned<Abi, Name>>;
  read<Name extends FunctionName<Abi>>(
    method: Name,
    args: Args<Abi, Name>,
    from?: string,
  ): Promise<Returned<Abi, Name>>;
  async read<Name extends FunctionName<Abi>>(method: Name, args: Args<Abi, Name> = [], from?: string) {
    return this.abi.decodeReturned(method, await simulate(this.chain, this.call(method, args), from));
  }

  /** Like {@link read}, but through the given reader. */
  async readWith<Name extends FunctionName<Abi>>(reader: ChainReader, method: Name, args: Args<Abi, Name>) {
    const { to, data } = this.call(method, args);
    return this.abi.decodeReturned(method, await reader.call({ to, data }));
  }
}
