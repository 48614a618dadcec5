import { hexlify } from "ethers";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { GUEST_MARK } from "../../protocol/layer2/guest";
import { SCOPE } from "../../protocol/layer2/transactions/transactions";
import { nobleSignatures } from "../keys/nobleSignatures";
import { L2Account } from "../layer2/l2Account";
import { after } from "./layer1";
import { keyName, keyOwner, openedAccount, returning, type KeyStore, type PlayerAccount } from "./playerAccount";
import { ServerError, type Server } from "./server";
import { apiOf } from "./siteL2";

/** The lifetime of a guest's session key, in seconds. */
export const GUEST_SECONDS = 7 * 86_400;

const randomKey = (): string => hexlify(crypto.getRandomValues(new Uint8Array(32)));

/**
 * Creates a guest: an account that can only play free games, with a session key that is stored in `keys`. The sponsor
 * opens it like any other account. Its owner key exists only during this call, so nobody can ever spend from the account,
 * grant it another key or remove its mark.
 *
 * @throws The same errors as `enter`.
 */
export async function enterAsGuest(server: Server, network: ReadyNetwork, keys: KeyStore): Promise<PlayerAccount> {
  const ownerKey = randomKey();
  const address = nobleSignatures.keyOf(ownerKey).address.toLowerCase();
  const signer = await keyOwner(address, async () => ownerKey).signer(network);
  const [index, expiry] = await Promise.all([openedAccount(server, address), after(server, GUEST_SECONDS)]);
  const account = new L2Account(apiOf(server), index, signer);

  // The mark has its own slot, because revoking the session key erases that key's slot.
  const sessionKey = randomKey();
  const rights = { expiry, scope: SCOPE.Games, gameId: 0n, budget: 0n };
  await account.grantKey({ ...rights, slot: 1, key: address, asset: GUEST_MARK });
  await account.grantKey({ ...rights, slot: 2, key: nobleSignatures.keyOf(sessionKey).address, asset: 0 });
  await keys.put(keyName(network, address), sessionKey);

  const guest = await returning(server, network, address, keys, { account: index });
  if (guest === undefined) throw new ServerError("KEY_NOT_GRANTED");
  return guest;
}
