import { computed, effect, signal } from "@preact/signals";
import { hexToBytes } from "../../../../protocol/hex";
import { Chat } from "../../../../sdk/chat/chat";
import type { Message } from "../../../../sdk/chat/messages";
import { ProtectedStore } from "../../account/protectedStore";
import { remembered } from "../../account/remembered";
import { readyNetwork, requireNetwork } from "../../chain/networkState";
import { chatName, chatNote, keepChatNote } from "../../account/chatAccount";

/** The messages that this browser has shown: all up to the number `seen`, and more in some conversations. */
interface Read {
  readonly network?: string;
  readonly seen?: number;
  readonly upTo?: Readonly<Record<string, number>>;
}

export const secrets = new ProtectedStore();
/** A new object after each change. */
const current = signal<{ readonly chat?: Chat }>({});
/** Takers of lines at tables. */
export const lineTakers = new Set<(from: string, text: string) => void>();
/** One hidden tab stays connected. More would use up the connections of a household. */
const isWanted = { asVisible: signal(!document.hidden), asFirst: signal(false) };

/** Returns the chat of the account that is signed in. A component that calls this is rendered again after each change. */
export const currentChat = (): Chat | undefined => current.value.chat;

function readSoFar(): Read {
  const read = JSON.parse(chatNote() ?? "{}") as Read;
  return read.network === readyNetwork()?.id ? read : {};
}

/** The messages and requests that this browser has not shown, and that the player has not answered elsewhere. */
export const unread = computed((): readonly Message[] => {
  const [chat, { seen = 0, upTo = {} }] = [currentChat(), readSoFar()];
  if (chat === undefined) return [];
  const { shown, requests, key } = chat;
  const responded = new Map(shown.filter(({ from }) => from === key).map((own) => [own.conversation, own.number]));
  return [...shown, ...requests].filter(
    ({ number, conversation }) => number > Math.max(seen, upTo[conversation] ?? 0, responded.get(conversation) ?? 0),
  );
});

/** Notes that messages were shown. */
export function markRead(messages: readonly Message[]): void {
  const [chat, address, before] = [currentChat(), remembered.value?.address, readSoFar()];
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
  let [isEnded, end] = [false, (): void => undefined];
  void secrets.get(chatName(account)).then((secret) => {
    if (isEnded) return;
    if (secret === undefined) return keepChatNote(account, null);
    const { chainId, rollup } = requireNetwork();
    const chat: Chat = new Chat({
      ...{ origin: location.origin, chainId, rollup, account, secret: hexToBytes(secret), seen: readSoFar().seen },
      onChange: () => void (isEnded || (current.value = { chat })),
      onLine: (from, text) => lineTakers.forEach((take) => take(from, text)),
    });
    current.value = { chat };
    const stop = effect(() => (isWanted.asVisible.value || isWanted.asFirst.value ? chat.open() : chat.close()));
    end = () => (stop(), chat.close());
  });
  return () => {
    isEnded = true;
    end();
    current.value = {};
  };
});

document.addEventListener("visibilitychange", () => (isWanted.asVisible.value = !document.hidden));
void navigator.locks.request("chat", () => new Promise(() => (isWanted.asFirst.value = true)));
