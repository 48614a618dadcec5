import { parseUnits, type Provider } from "ethers";
import { defaultMinGasPrice } from "../../protocol/chains";
import type { Fees } from "./fees";

/** Converts a price in gwei, such as the value of `GAS_PRICE`, to wei. Returns undefined if it is malformed. */
export function parseGwei(text: string): bigint | undefined {
  return /^\d+(\.\d{1,9})?$/.test(text) ? parseUnits(text, "gwei") : undefined;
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
