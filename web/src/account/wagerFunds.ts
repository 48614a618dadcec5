import { ServerError } from "../../../sdk/site/server";
import { requestFunds } from "../../../sdk/site/sponsor";
import { requireL2Funds } from "../chain/layer2";
import { requireNetwork, server } from "../chain/networkState";
import { t } from "../ui/language";
import { connectedAccount } from "./connectedAccount";

/**
 * Gets a player's game balance up to `wager` wei. On a test network it first requests the gift. Otherwise it
 * offers a deposit, and resolves once that has arrived. On a site that only offers games, it throws `UNDERFUNDED` or
 * the reason why there was no gift.
 */
export async function fundWager(address: string, wager: bigint): Promise<void> {
  const user = connectedAccount.value;
  const { isTestnet } = requireNetwork();
  const token = user?.site.tokens.find(({ asset }) => asset === 0);
  if (user === undefined || token === undefined) {
    if (!isTestnet) throw new ServerError("UNDERFUNDED");
    return requestFunds(server, address);
  }
  if (isTestnet) await requestFunds(server, address).catch(() => undefined);
  await requireL2Funds(user, token, wager, t("play"));
}
