import type { Provider } from "ethers";
import { describeMismatch, mismatchOf } from "../../protocol/releases/codeMismatch";
import { CommandError } from "./commandError";

/** The contracts that publish a game, stock its shop and pay its income. */
const STUDIO_CONTRACTS = [
  "GameRegistry",
  "GameAssets",
  "GameQuests",
  "GameEngine",
  "Marketplace",
  "RevenueSplitter",
  "Rollup",
  "RollupVault",
] as const;

/**
 * Throws a `CommandError` if a contract that the commands send to has code that this release cannot serve.
 * @param chain The chain's name in messages.
 */
export async function requireServedContracts(
  provider: Provider,
  addresses: Readonly<Record<(typeof STUDIO_CONTRACTS)[number], string>>,
  chain: string,
): Promise<void> {
  for (const name of STUDIO_CONTRACTS) {
    const address = addresses[name];
    const mismatch = mismatchOf({ name, address }, await provider.getCode(address));
    if (mismatch !== undefined) throw new CommandError(describeMismatch(mismatch, chain));
  }
}
