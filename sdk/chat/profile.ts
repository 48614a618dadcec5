import { CHAT_KINDS, bindingData, type ChatRealm } from "../../protocol/nostr/chat";
import type { NostrEvent } from "../../protocol/nostr/nostr";
import { recoverByNoble } from "../keys/nobleSignatures";
import { typedDigest } from "../nostr/typedDigest";

/** Returns the value of the `i` tag (NIP-39) by which a profile names an account. */
export const identityOf = (account: string): string => `ethereum:${account.toLowerCase()}`;

export const bindingDigest = ({ domain, message }: ReturnType<typeof bindingData>): string =>
  typedDigest(domain, "ChatKey(bytes32 key,uint64 since)", message.key, message.since);

/** Returns the account that has signed for a profile's key, in lower case. The caller checks the event's own signature. */
export function accountOf(profile: NostrEvent, realm: ChatRealm): string | undefined {
  const [, identity, signature = ""] = profile.tags.find(([tag]) => tag === "i") ?? [];
  if (profile.kind !== CHAT_KINDS.profile || !/^0x[0-9a-f]{128}$/.test(signature)) return undefined;
  const account = recoverByNoble(bindingDigest(bindingData(realm, profile.pubkey, profile.created_at)), signature);
  return account !== undefined && identity === identityOf(account) ? account : undefined;
}
