import { AbiCoder, keccak256, toBeHex, toQuantity } from "ethers";
import { interfaceOf } from "../../deploy/contracts";
import { MAX_TRANSACTION_GAS } from "../../protocol/chains";
import { lostEndpoint } from "../../sdk/chain/rpcErrors";
import type { Session } from "../session";
import type { DryRun } from "../dryRun/dryRun";

// A dry run simulates a payment as if its approval had been mined, by overriding the token's storage in `eth_call`.

/** The number of storage slots that are tried as the place of a token's allowances. */
const SLOT_COUNT = 32;
/** Is added to a slot's number to make an allowance that no real one equals. */
const MARK = 1n << 200n;
/** The search for the gas ends when it knows it to this fraction. */
const PRECISION = 50n;

const word = (value: bigint): string => toBeHex(value, 32);

const entryOf = (key: string, mapping: bigint | string): string =>
  keccak256(AbiCoder.defaultAbiCoder().encode(["address", "uint256"], [key, mapping]));

/** Returns undefined if the call reverts, or if the RPC endpoint cannot override state. */
async function callWith(session: Session, request: object, overrides: object): Promise<string | undefined> {
  try {
    return (await session.request("eth_call", [request, session.live ? "latest" : "pending", overrides])) as string;
  } catch (error) {
    if (lostEndpoint(error) !== undefined) throw error;
    return undefined;
  }
}

/** Makes the later simulations of a dry run see an allowance, if the token stores it in a plain Solidity mapping. */
export async function assumeAllowance(
  session: Session,
  dryRun: DryRun,
  { token, payee, amount }: { readonly token: string; readonly payee: string; readonly amount: bigint },
): Promise<void> {
  const { address: owner } = await session.signer();
  const places = Array.from({ length: SLOT_COUNT }, (_, slot) => entryOf(payee, entryOf(owner, BigInt(slot))));
  const stateDiff = Object.fromEntries(places.map((place, slot) => [place, word(MARK + BigInt(slot))]));
  const data = interfaceOf((await session.artifacts("QSC")).abi).encodeFunctionData("allowance", [owner, payee]);
  const seen = await callWith(session, { to: token, data }, { [token]: { stateDiff } });
  const place = places.find((each) => stateDiff[each] === seen);
  if (place === undefined) return;
  dryRun.overrides[token] = { stateDiff: { ...dryRun.overrides[token]?.stateDiff, [place]: word(amount) } };
}

/**
 * Estimates the gas of a call with the assumed allowances, or returns undefined if it still reverts. It searches with
 * `eth_call`, because not every node accepts overrides in `eth_estimateGas`.
 */
export async function gasWithAllowances(
  session: Session,
  { overrides }: DryRun,
  call: { readonly from: string; readonly to: string; readonly data: string; readonly value: bigint },
): Promise<bigint | undefined> {
  const succeedsWith = async (gas: bigint): Promise<boolean> => {
    const request = { ...call, value: toQuantity(call.value), gas: toQuantity(gas) };
    return (await callWith(session, request, overrides)) !== undefined;
  };
  let tooLittle = 0n;
  let enough = MAX_TRANSACTION_GAS;
  if (Object.keys(overrides).length === 0 || !(await succeedsWith(enough))) return undefined;
  while (enough - tooLittle > enough / PRECISION) {
    const middle = (tooLittle + enough) / 2n;
    if (await succeedsWith(middle)) enough = middle;
    else tooLittle = middle;
  }
  return enough;
}
