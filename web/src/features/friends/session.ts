import { computed, effect, signal } from "@preact/signals";
import { hexToBytes } from "../../../../protocol/hex";
import { Chat } from "../../../../sdk/chat/chat";
import type { Message } from "../../../../sdk/chat/messages";
import { ProtectedStore } from "../../account/protectedStore";
import { remembered } from "../../account/remembered";
import { readyNetwork, requireNetwork, server } from "../../chain/networkState";
import { chatName, chatNote, keepChatNote } from "../../account/chatAccount";
import { parseStored } from "../../ui/storedJson";

/**
 * Tracks which chat messages this browser has displayed. Every message numbered up to `seen` is read. `upTo` holds a
 * higher read marker for individual conversations.
 */
interface Read {
  readonly network?: string;
  readonly seen?: number;
  readonly upTo?: Readonly<Record<string, number>>;
}

export const secrets = new ProtectedStore();
/** The active chat. The wrapper object is replaced on every change, so that subscribers are notified. */
const current = signal<{ readonly chat?: Chat }>({});
/** Listeners for incoming chat messages at game tables. */
export const lineTakers = new Set<(from: string, text: string) => void>();
/**
 * A tab connects to chat if it is visible or holds the "chat" Web Lock. At most one hidden tab therefore stays
 * connected. More would exhaust the connection limit that a household shares.
 */
const isWanted = { asVisible: signal(!document.hidden), asFirst: signal(false) };

/** Returns the chat of the signed-in account. A component that calls this re-renders whenever the chat changes. */
export const currentChat = (): Chat | undefined => current.value.chat;

function readSoFar(): Read {
  const read = parseStored<Read>(chatNote() ?? "{}");
  return read.network === readyNetwork()?.id ? read : {};
}

/**
 * Unread messages and friend requests. A message is unread if this browser has not displayed it and the player has not
 * replied to it, for example on another device.
 */
export const unread = computed((): readonly Message[] => {
  const chat = currentChat();
  const { seen = 0, upTo = {} } = readSoFar();
  if (chat === undefined) return [];
  const { shown, requests, key } = chat;
  const responded = new Map(shown.filter(({ from }) => from === key).map((own) => [own.conversation, own.number]));
  return [...shown, ...requests].filter(
    ({ number, conversation }) => number > Math.max(seen, upTo[conversation] ?? 0, responded.get(conversation) ?? 0),
  );
});

/** Marks messages as read, and stores the read markers in this browser. */
export function markRead(messages: readonly Message[]): void {
  const chat = currentChat();
  const address = remembered.value?.address;
  const before = readSoFar();
  if (chat?.state !== "ready" || address === undefined || chatNote() === null) return;
  const left = unread.value.filter(({ id }) => !messages.some((message) => message.id === id));
  if (left.length === unread.value.length && before.seen !== undefined) return;
  const newest = Math.max(before.seen ?? 0, ...[...chat.shown, ...chat.requests].map(({ number }) => number));
  const seen = Math.min(newest, ...left.map(({ number }) => number - 1));
  const marks = [...Object.entries(before.upTo ?? {}), ...messages.map((it) => [it.conversation, it.number] as const)];
  const upTo = Object.fromEntries(marks.filter(([, number]) => number > seen));
  keepChatNote(address, JSON.stringify({ network: requireNetwork().id, seen, upTo } satisfies Read));
}

const identity = computed(
  () => chatNote() !== null && readyNetwork() && `${remembered.value?.address} ${readyNetwork()?.id}`,
);

effect(() => {
  if (!identity.value) return undefined;
  const [account = ""] = identity.value.split(" ");
  let isEnded = false;
  let end = (): void => undefined;
  void secrets.get(chatName(account)).then((secret) => {
    if (isEnded) return;
    if (secret === undefined) return keepChatNote(account, null);
    const { chainId, rollup } = requireNetwork();
    const chat: Chat = new Chat({
      origin: server.origin,
      server,
      chainId,
      rollup,
      account,
      secret: hexToBytes(secret),
      seen: readSoFar().seen,
      onChange: () => {
        if (!isEnded) current.value = { chat };
      },
      onLine: (from, text) => lineTakers.forEach((take) => take(from, text)),
    });
    current.value = { chat };
    const stop = effect(() => (isWanted.asVisible.value || isWanted.asFirst.value ? chat.open() : chat.close()));
    end = () => {
      stop();
      chat.close();
    };
  });
  return () => {
    isEnded = true;
    end();
    current.value = {};
  };
});

document.addEventListener("visibilitychange", () => {
  isWanted.asVisible.value = !document.hidden;
});
navigator.locks
  .request(
    "chat",
    () =>
      new Promise(() => {
        isWanted.asFirst.value = true;
      }),
  )
  // A browser that blocks site data denies locks too. Nobody can sign in there, so there is no chat to connect.
  .catch(() => undefined);
