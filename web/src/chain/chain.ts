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

/** A transaction before it has a sender. */
export interface Call {
  readonly chainId: number;
  readonly to: string;
  readonly data: string;
  readonly value?: bigint;
  /** Gas of a simulation; absent: as much as the endpoint allows. */
  readonly gas?: bigint;
  /** ABIs with the errors that it may revert with. */
  readonly errors?: readonly AnyAbi[];
}

/** Lets the SDK's clients read from a chain. */
export const readerOf = (chain: Chain): ChainReader => ({
  call: (request) => chain.rpc("eth_call", request, "latest"),
});

/** Converts a call that one of the SDK's clients has prepared. `spend` takes care of a token approval. */
export const callOn = ({ chainId }: Chain, { to, data, value, errors }: PreparedCall): Call => ({
  chainId,
  to,
  data,
  value,
  errors: errors.abis,
});

/** Returns the contracts' clock, in Unix seconds. */
export async function timeOf({ rpc }: Chain): Promise<bigint> {
  return BigInt((await rpc<{ readonly timestamp: string }>("eth_getBlockByNumber", "latest", false)).timestamp);
}

export async function getNativeBalance({ rpc }: Chain, account: string): Promise<bigint> {
  return BigInt(await rpc("eth_getBalance", account, "latest"));
}

/** True for an account without a key. One that delegates its code (EIP-7702) has a key. */
export async function isContract({ rpc }: Chain, account: string): Promise<boolean> {
  const code = await rpc("eth_getCode", account, "latest");
  return code !== "0x" && !code.startsWith("0xef0100");
}

/** Refuses a receiver that is a contract on `origin`, such as a multisig, and nothing on `target`: no key opens it there. */
export async function requireOnBoth(origin: Chain, target: Chain, receiver: string): Promise<void> {
  if (origin === target || !(await isContract(origin, receiver)) || (await isContract(target, receiver))) return;
  throw new UserFacingError("NOT_A_RECEIVER", receiverMissingText(target));
}

/** Says that the receiver of a transfer is a contract that does not exist on the target chain. */
export const receiverMissingText = (target: Chain): string =>
  t("The recipient is a contract that does not exist on {name}.", { name: target.name });

/** Executes a call without sending it, and returns its result or its gas. Throws Reverted. */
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
  /** @param passedOn ABIs of the contracts that it calls, whose errors it passes on. */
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

  /** Returns a function's only result, or all of them by name. Throws Reverted. */
  read<Name extends FunctionTaking<Abi, []>>(method: Name): Promise<Returned<Abi, Name>>;
  read<Name extends FunctionName<Abi>>(
    method: Name,
    args: Args<Abi, Name>,
    from?: string,
  ): Promise<Returned<Abi, Name>>;
  async read<Name extends FunctionName<Abi>>(method: Name, args: Args<Abi, Name> = [], from?: string) {
    return this.abi.decodeReturned(method, await simulate(this.chain, this.call(method, args), from));
  }
}
