import { CHAT_LIMITS } from "../../../protocol/nostr/chat";
import { orAborted } from "../../../runtime/async/abort";
import { relayInfo } from "../../../sdk/nostr/relayInfo";
import { requestAccount } from "../../../sdk/site/sponsor";
import { openChat } from "../../../test/support/scenes/chatScene";
import { serverFor, type Step, type Visit } from "./visit";

const VISITOR = 100;
const CONNECT_MS = 60_000;

/**
 * Chat scenario in which Ann sends messages to Bob. Every message that the Nostr relay accepts must arrive exactly
 * once, both in Bob's open session and on a new device. The relay's key must not change.
 */
export async function friends({ network, promises, signal }: Visit): Promise<Step> {
  const { origin, site } = network;
  const keyServer = async () => (await relayInfo(origin)).keyServer;
  promises.add("key", "of the relay", await keyServer(), keyServer);
  const open = async (ownerKey?: string) => {
    const device = await orAborted(openChat(origin, ownerKey, site.nostr), AbortSignal.timeout(CONNECT_MS));
    signal.addEventListener("abort", device.close);
    return device;
  };
  const ann = await open();
  const bob = await open();
  for (const { account, chat, sign } of [ann, bob]) {
    await requestAccount(serverFor(network, VISITOR), account);
    await chat.bind(sign);
  }
  await ann.chat.befriend(bob.account);
  await bob.chat.befriend(ann.account);
  let newDevice: ReturnType<typeof open> | undefined;
  let count = 0;
  return async () => {
    // The Nostr relay stores only a limited number of messages, so stay well below that limit.
    if (count >= CHAT_LIMITS.ofFriends / 2) return;
    const text = `number ${++count}`;
    await ann.chat.send(bob.key, text);
    promises.add("message", text, [1, 1], async () => {
      newDevice ??= open(bob.ownerKey);
      const other = await newDevice;
      while (other.chat.state === "ready" && other.chat.hasEarlier) await other.chat.loadEarlier();
      return [bob, other].map(({ texts }) => texts().filter((each) => each === text).length);
    });
  };
}
