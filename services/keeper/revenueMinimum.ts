import { ZeroAddress } from "ethers";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { readNumber, type KeeperDeps } from "./job";

/** Revenue in BNB is forwarded once it would pay for this much gas, which is 50 to 100 times the cost of doing so. */
const MIN_GAS_VALUE = 20_000_000n;
/**
 * Revenue in a token is forwarded once it reaches the total supply divided by this number, which is 100 for COS. The
 * keeper knows no prices, and a share of the supply does not depend on the token's decimals or unit price.
 */
const SUPPLY_DIVISOR = 10_000_000n;

/** Returns the smallest amount of a token that is worth a transaction. The zero address stands for BNB. */
export async function revenueMinimum(
  deps: Pick<KeeperDeps, "request" | "txManager">,
  token: string,
  signal: AbortSignal,
): Promise<bigint> {
  if (token === ZeroAddress) return MIN_GAS_VALUE * (await deps.txManager.prices(signal)).gas;
  const supply = await readNumber(deps, token, COS_TOKEN.encodeFunctionData("totalSupply"), signal);
  return supply / SUPPLY_DIVISOR;
}
