import { ZeroAddress, concat, solidityPacked } from "ethers";
import { SAFE } from "./abi/safe";

/** Safe 1.4.1, which has these addresses on BSC and on its testnet. Source: the package `@safe-global/safe-deployments`. */
export const SAFE_CONTRACTS = {
  SafeL2: "0x29fcB43b46531BcA003ddC8FCB67FFE91900C762",
  SafeProxyFactory: "0x4e1DCf7AD4e460CfD30791CCC4F9c8a4f820ec67",
  MultiSendCallOnly: "0x9641d764fc13c8B624c04430C7356C1C7C8102e2",
  CompatibilityFallbackHandler: "0xfd0732Dc9E303f09fCEf3a7388Ad10A83459Ec99",
} as const;

/** The sentinel address that marks the start and end of a Safe's linked lists of owners and modules. */
export const SENTINEL = "0x0000000000000000000000000000000000000001";

/**
 * The EIP-712 fields of a Safe transaction, in order. A Safe's EIP-712 domain contains only `chainId` and
 * `verifyingContract`.
 */
export const SAFE_TX = {
  to: "address",
  value: "uint256",
  data: "bytes",
  operation: "uint8",
  safeTxGas: "uint256",
  baseGas: "uint256",
  gasPrice: "uint256",
  gasToken: "address",
  refundReceiver: "address",
  nonce: "uint256",
} as const;

export interface SafeCall {
  readonly to: string;
  readonly value: bigint;
  readonly data: string;
}

export type SafeTransaction = ReturnType<typeof safeTransaction>;

/**
 * Combines calls into one Safe transaction. Its gas and refund parameters are zero, so the whole transaction reverts if
 * any call fails.
 */
export function safeTransaction(calls: readonly SafeCall[], nonce: bigint) {
  const packed = calls.map(({ to, value, data }) =>
    solidityPacked(["uint8", "address", "uint256", "uint256", "bytes"], [0, to, value, data.length / 2 - 1, data]),
  );
  const batch = { to: SAFE_CONTRACTS.MultiSendCallOnly, data: SAFE.encodeFunctionData("multiSend", [concat(packed)]) };
  const { to, value, data } = calls.length === 1 ? (calls[0] as SafeCall) : { ...batch, value: 0n };
  return {
    to,
    value,
    data,
    operation: calls.length === 1 ? 0 : 1,
    safeTxGas: 0n,
    baseGas: 0n,
    gasPrice: 0n,
    gasToken: ZeroAddress,
    refundReceiver: ZeroAddress,
    nonce,
  };
}

/**
 * Encodes the `execTransaction` call for a Safe transaction. An owner in `owners` that has no entry in `signatures`
 * must be the account that sends the call.
 */
export function executionOf(
  transaction: SafeTransaction,
  owners: readonly string[],
  signatures: ReadonlyMap<string, string>,
): string {
  const ascending = [...owners].sort((one, other) => (BigInt(one) < BigInt(other) ? -1 : 1));
  const all = ascending.map(
    (owner) => signatures.get(owner) ?? solidityPacked(["uint256", "uint256", "uint8"], [owner, 0, 1]),
  );
  const { to, value, data, operation, safeTxGas, baseGas, gasPrice, gasToken, refundReceiver } = transaction;
  const fields = [to, value, data, operation, safeTxGas, baseGas, gasPrice, gasToken, refundReceiver] as const;
  return SAFE.encodeFunctionData("execTransaction", [...fields, concat(all)]);
}
