import type { Provider } from "ethers";
import { defaultMinGasPrice } from "../../protocol/chains";
import { parseAmount } from "../../protocol/input/amount";
import { InputError } from "../../protocol/input/inputError";
import type { Fees } from "./fees";

/**
 * The ceiling on a price that the user fixes. It leaves room for a congested chain, and is far below any price in wei,
 * which is how other tools read `GAS_PRICE`.
 */
const MAX_FIXED_GWEI = 1_000n;

/** Converts the value of `GAS_PRICE`, which is in gwei, to wei. Throws an `InputError` if it is above the ceiling. */
export function parseGasPrice(text: string): bigint {
  const price = parseAmount(text, { decimals: 9, symbol: "gwei" });
  if (price <= MAX_FIXED_GWEI * 10n ** 9n) return price;
  throw new InputError(
    "TOO_LARGE",
    `above the ceiling of ${MAX_FIXED_GWEI} gwei. Write it in gwei, such as 0.1, not in wei.`,
  );
}

/** Returns the fees for the price `chosen`, or else the RPC endpoint's suggestion, raised to the chain's minimum. */
export async function currentFees(provider: Provider, chainId: bigint, chosen?: bigint): Promise<Fees> {
  const min = defaultMinGasPrice(chainId);
  const { gasPrice, maxFeePerGas, maxPriorityFeePerGas } = await provider.getFeeData();
  if (maxFeePerGas === null || maxPriorityFeePerGas === null) {
    return { gasPrice: chosen ?? atLeast(gasPrice ?? 0n, min) };
  }
  if (chosen !== undefined) return { maxFeePerGas: chosen, maxPriorityFeePerGas: chosen };
  const tip = atLeast(maxPriorityFeePerGas, min);
  return { maxFeePerGas: maxFeePerGas - maxPriorityFeePerGas + tip, maxPriorityFeePerGas: tip };
}

function atLeast(value: bigint, min: bigint): bigint {
  return value > min ? value : min;
}
