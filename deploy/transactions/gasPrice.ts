import { formatUnits, type Provider } from "ethers";
import { defaultMinGasPrice } from "../../protocol/chains";
import { DeploymentError } from "../deploymentError";
import { priceOf, type Fees } from "../../sdk/chain/fees";
import { currentFees } from "../../sdk/chain/gasPrice";

/**
 * Returns the gas fees to offer. Uses `chosen` if it is given, and otherwise the RPC endpoint's suggestion, raised to
 * the chain's minimum. Throws if `chosen` is below that minimum.
 */
export async function feesOf(provider: Provider, chainId: bigint, chosen?: bigint): Promise<Fees> {
  const min = defaultMinGasPrice(chainId);
  if (chosen !== undefined && chosen < min) {
    const offered = formatUnits(chosen, "gwei");
    const taken = formatUnits(min, "gwei");
    throw new DeploymentError(`is ${offered} gwei, but chain ${chainId} requires at least ${taken} gwei.`, {
      key: "GAS_PRICE",
    });
  }
  return currentFees(provider, chainId, chosen);
}

/** Caps the fees at `max`, the price in wei that the user agreed to. Throws if the chain now requires more. */
export function noMoreThan(max: bigint, fees: () => Promise<Fees>): () => Promise<Fees> {
  return async () => {
    const offered = await fees();
    if (priceOf(offered) <= max) return offered;
    if ("maxFeePerGas" in offered) {
      const { maxFeePerGas, maxPriorityFeePerGas } = offered;
      // The suggested fee allows for twice the base fee, so a lower cap can still cover the next few blocks.
      const present = (maxFeePerGas - maxPriorityFeePerGas) / 2n + maxPriorityFeePerGas;
      if (present <= max) return { maxFeePerGas: max, maxPriorityFeePerGas };
    }
    const asked = formatUnits(priceOf(offered), "gwei");
    const agreed = formatUnits(max, "gwei");
    throw new DeploymentError(
      `the RPC endpoint now suggests ${asked} gwei, more than the ${agreed} gwei shown at the start. ` +
        "Run the command again to continue at the new price, or set GAS_PRICE to a fixed price in gwei.",
      { key: "GAS_PRICE" },
    );
  };
}
