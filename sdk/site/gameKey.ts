import { ZeroAddress } from "ethers";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { SCOPE } from "../../protocol/layer2/transactions/transactions";
import { L2Account } from "../layer2/l2Account";
import { openedAccount, type Owner } from "./playerAccount";
import { ServerError, type Server } from "./server";
import { apiOf } from "./siteL2";
import { tryGift } from "./sponsor";

/** The lifetime of a session key that the login portal grants to a game, in seconds. */
export const GAME_KEY_SECONDS = 7 * 86_400;

export interface GameKey {
  /** The address of the session key, which the game chooses. */
  readonly key: string;
  readonly gameId: number;
  /** The total that the key may wager, in wei. */
  readonly budget: bigint;
  /** When the key expires, in Unix seconds. */
  readonly expiry: bigint;
}

/**
 * Authorizes a session key that can only play and wager in one game. It never replaces or modifies a key that belongs
 * to another game or to one of the player's devices. On a test network, a key with a budget also gets the player the
 * sponsor's gift.
 * @throws `ServerError` with `FOREIGN_KEY` if the key cannot be granted to this game, for example because it is already
 * used for something else.
 * @throws `SdkError` with `NO_FREE_SLOT` if the account has no free key slot, or the errors of `L2Account.send`.
 */
export async function grantGameKey(server: Server, network: ReadyNetwork, owner: Owner, terms: GameKey): Promise<void> {
  const api = apiOf(server);
  const key = terms.key.toLowerCase();
  const gameId = BigInt(terms.gameId);
  const accounts = await api.accountsOf(owner.address.toLowerCase());
  // Key addresses are public, so a game could submit an existing key, and granting it again would replace its
  // permissions.
  const isTaken = accounts.some(({ keys }) => keys.some((each) => each.address === key && each.gameId !== gameId));
  if (isTaken || gameId === 0n || [ZeroAddress, owner.address.toLowerCase()].includes(key)) {
    throw new ServerError("FOREIGN_KEY");
  }
  const signer = await owner.signer(network);
  if (terms.budget > 0n) await tryGift(server, network, owner.address);
  const account = new L2Account(api, await openedAccount(server, owner.address), signer);
  await account.grantKey({ ...terms, gameId, scope: SCOPE.Games, asset: 0 });
}
