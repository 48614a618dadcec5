import { CHAT_KINDS, bindingData, type ChatRealm } from "../../protocol/nostr/chat";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import { recoverByNoble } from "../keys/nobleSignatures";
import { typedDigest } from "../nostr/typedDigest";

/** Returns the value of the `i` tag (NIP-39) that identifies an Ethereum account in a Nostr profile. */
export const identityOf = (account: string): string => `ethereum:${account.toLowerCase()}`;

export const bindingDigest = ({ domain, message }: ReturnType<typeof bindingData>): string =>
  typedDigest(domain, "ChatKey(bytes32 key,uint64 since)", message.key, message.since);

/**
 * Returns the lowercase address of the account that signed the binding to a profile's chat key, or `undefined` if the
 * binding is invalid. The caller must verify the signature of the Nostr event itself.
 */
export function accountOf(profile: NostrEvent, realm: ChatRealm): string | undefined {
  const [, identity, signature = ""] = profile.tags.find(([tag]) => tag === "i") ?? [];
  if (profile.kind !== CHAT_KINDS.profile || !/^0x[0-9a-f]{128}$/.test(signature)) return undefined;
  const account = recoverByNoble(bindingDigest(bindingData(realm, profile.pubkey, profile.created_at)), signature);
  return account !== undefined && identity === identityOf(account) ? account : undefined;
}
