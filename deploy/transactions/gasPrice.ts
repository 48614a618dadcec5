import { formatUnits, type Provider } from "ethers";
import { defaultMinGasPrice } from "../../protocol/chains";
import { DeploymentError } from "../deploymentError";

/** Gas price that a transaction offers, in wei per unit of gas. */
export type Fees =
  | { readonly gasPrice: bigint }
  | { readonly maxFeePerGas: bigint; readonly maxPriorityFeePerGas: bigint };

/** Gas price to offer: `chosen`, or the endpoint's suggestion, never less than the chain's minimum. */
export async function feesOf(provider: Provider, chainId: bigint, chosen?: bigint): Promise<Fees> {
  const min = defaultMinGasPrice(chainId);
  if (chosen !== undefined && chosen < min) {
    const [offered, taken] = [formatUnits(chosen, "gwei"), formatUnits(min, "gwei")];
    throw new DeploymentError(`is ${offered} gwei: chain ${chainId} takes nothing below ${taken} gwei`, {
      key: "GAS_PRICE",
    });
  }
  const { gasPrice, maxFeePerGas, maxPriorityFeePerGas } = await provider.getFeeData();
  if (maxFeePerGas === null || maxPriorityFeePerGas === null) {
    return { gasPrice: chosen ?? atLeast(gasPrice ?? 0n, min) };
  }
  if (chosen !== undefined) return { maxFeePerGas: chosen, maxPriorityFeePerGas: chosen };
  const tip = atLeast(maxPriorityFeePerGas, min);
  return { maxFeePerGas: maxFeePerGas - maxPriorityFeePerGas + tip, maxPriorityFeePerGas: tip };
}

/** The most that a unit of gas may cost. */
export function priceOf(fees: Fees): bigint {
  return "gasPrice" in fees ? fees.gasPrice : fees.maxFeePerGas;
}

/** The same up to `max`, the wei per gas that somebody has agreed to; refuses where the chain asks for more by now. */
export function noMoreThan(max: bigint, fees: () => Promise<Fees>): () => Promise<Fees> {
  return async () => {
    const offered = await fees();
    if (priceOf(offered) <= max) return offered;
    if ("maxFeePerGas" in offered) {
      const { maxFeePerGas, maxPriorityFeePerGas } = offered;
      // What is suggested has room for twice the base fee: less room still pays for the next blocks.
      const present = (maxFeePerGas - maxPriorityFeePerGas) / 2n + maxPriorityFeePerGas;
      if (present <= max) return { maxFeePerGas: max, maxPriorityFeePerGas };
    }
    const [asked, agreed] = [formatUnits(priceOf(offered), "gwei"), formatUnits(max, "gwei")];
    throw new DeploymentError(
      `the endpoint suggests ${asked} gwei by now, more than the ${agreed} gwei that were announced: run again to go on at ` +
        "the new price, or set this to the gwei that each transaction offers",
      { key: "GAS_PRICE" },
    );
  };
}

function atLeast(value: bigint, min: bigint): bigint {
  return value > min ? value : min;
}
