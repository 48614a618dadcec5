import { ZeroAddress } from "ethers";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { SCOPE } from "../../protocol/layer2/transactions/transactions";
import { L2Account } from "../layer2/l2Account";
import { openedAccount, type Owner } from "./playerAccount";
import { ServerError, type Server } from "./server";
import { apiOf } from "./siteL2";

/** Life of a key that the portal grants to a game. */
export const GAME_KEY_SECONDS = 7 * 86_400;

export interface GameKey {
  /** Its address, which the game has chosen. */
  readonly key: string;
  readonly gameId: number;
  /** In wei. */
  readonly budget: bigint;
  /** Unix seconds. */
  readonly expiry: bigint;
}

/**
 * Grants a key that can only stake in one game; it never ends or changes a key of another game or of a device. Throws
 * ServerError `FOREIGN_KEY`, SdkError `NO_FREE_SLOT`, and as `L2Account.send`.
 */
export async function grantGameKey(server: Server, network: ReadyNetwork, owner: Owner, terms: GameKey): Promise<void> {
  const [api, key, gameId] = [apiOf(server), terms.key.toLowerCase(), BigInt(terms.gameId)];
  const accounts = await api.accountsOf(owner.address.toLowerCase());
  // Keys are public, and granting one again would replace its rights.
  const isTaken = accounts.some(({ keys }) => keys.some((each) => each.address === key && each.gameId !== gameId));
  if (isTaken || gameId === 0n || [ZeroAddress, owner.address.toLowerCase()].includes(key))
    throw new ServerError("FOREIGN_KEY");
  const signer = await owner.signer(network);
  const account = new L2Account(api, await openedAccount(server, owner.address), signer);
  await account.grantKey({ ...terms, gameId, scope: SCOPE.Games, asset: 0 });
}
