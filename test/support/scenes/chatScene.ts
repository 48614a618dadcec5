import { EventEmitter } from "node:events";
import { join } from "node:path";
import { Signature, Wallet } from "ethers";
import { WebSocket } from "ws";
import type { ChatRealm } from "../../../protocol/nostr/chat";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { createLog } from "../../../runtime/log/log";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { systemClock } from "../../../runtime/systemClock";
import { Chat, type SignBinding } from "../../../sdk/chat/chat";
import { chatSecretOf } from "../../../sdk/chat/chatKey";
import { ChatLink } from "../../../sdk/chat/chatLink";
import { openEventStorage } from "../../../services/nostr/storage/openEventStorage";
import { nostrSettings } from "../../../services/nostr/nostrConfig";
import { addNostrRelay } from "../../../services/nostr/startNostrRelay";
import { until } from "../until";
import { NO_RPC } from "./nostrScene";
import { randomWallet } from "../randomWallet";

const CHAT_REALM = { chainId: 97, rollup: `0x${"b6".repeat(20)}` } as const;
const NOWHERE = "http://127.0.0.1:9";
const log = createLog({ operator: "test", level: "warn" }, process.stdout);
const connect = (url: string) => new WebSocket(url);

/**
 * Starts a relay with stored events. Its limits refill only when `time.monotonic` is moved.
 * With a token secret, it is configured as on a site.
 */
export async function startChatRelay(
  folder: string,
  store: StoreLocation = { sqlite: join(folder, "chat.sqlite") },
  tokenSecretFile?: string,
) {
  const config = {
    ...nostrSettings.parse({}),
    ...CHAT_REALM,
    assets: CHAT_REALM.rollup,
    store,
    directory: folder,
    keyFile: join(folder, "key-server.key"),
    proxies: [],
    visitorRpc: NO_RPC,
    sequencer: NOWHERE,
    tokenSecretFile,
  };
  const time = { monotonic: 0 };
  const withoutAccount = new Set<string>();
  const clock = { ...systemClock, now: Date.now, monotonic: () => time.monotonic };
  const hasAccount = async (address: string) => !withoutAccount.has(address);
  const app = createHttpApi([], log, tokenSecretFile);
  const stored = await openEventStorage(config, log, { clock, hasAccount });
  addNostrRelay(app, config, log, { storage: stored.storage });
  const origin = await app.listen({ host: "127.0.0.1", port: 0 });
  return { origin, time, withoutAccount, close: () => app.close().then(stored.close) };
}

/** Opens an owner's chat on a device that has nothing stored. */
export async function openChat(origin: string, ownerKey = randomWallet().privateKey, realm: ChatRealm = CHAT_REALM) {
  const wallet = new Wallet(ownerKey);
  const secret = await chatSecretOf(ownerKey);
  const emitter = new EventEmitter();
  const account = wallet.address.toLowerCase();
  let changes = 0;
  const onChange = (): void => {
    changes += 1;
  };
  const onLine = (from: string, text: string): void => void emitter.emit("line", from, text);
  const chat = new Chat({ ...realm, origin, account, secret, connect, onChange, onLine });
  /** Checks again only after the chat has reported a change, as a page does. */
  const untilShown = (condition: string, check: () => boolean) => {
    let checked: number | undefined;
    return until(condition, () => {
      if (checked === changes) return false;
      checked = changes;
      return check();
    });
  };
  const sign: SignBinding = async ({ domain, types, message }) =>
    Signature.from(await wallet.signTypedData(domain, types, message)).compactSerialized;
  chat.open();
  await untilShown("the chat is connected", () => chat.state !== "connecting");
  const texts = () => chat.shown.filter(({ purpose }) => purpose === "text").map(({ text }) => text);
  return {
    chat,
    key: chat.key,
    account,
    ownerKey,
    secret,
    emitter,
    onChange,
    until: untilShown,
    sign,
    texts,
    close: () => chat.close(),
  };
}

/** Connects under a key, without the rules of `Chat`. */
export async function rawLink(origin: string, secret: Uint8Array): Promise<ChatLink> {
  let hasState = false;
  const onState = (): void => {
    hasState = true;
  };
  const link = new ChatLink(origin, secret, { connect, onState, onFound() {}, onFriends() {}, onLine() {} });
  await until("the link reports its state", () => hasState);
  return link;
}
