import { CHAT_LIMITS } from "../../../../protocol/nostr/chat";
import "./friends.css";
import { signal, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useRef } from "preact/hooks";
import type { Chat } from "../../../../sdk/chat/chat";
import type { Message } from "../../../../sdk/chat/messages";
import type { UserFacingError } from "../../ui/userFacingError";
import { PlayerName } from "../../account/PlayerName";
import { explain } from "../../chain/explain";
import { readyNetwork } from "../../chain/networkState";
import { Starting } from "../../chain/Starting";
import { t } from "../../ui/language";
import { Empty } from "../../ui/parts";
import { ActionForm, Failure, useAction } from "../../chain/useAction";
import { chatNote } from "../../account/chatAccount";
import { currentChat } from "./session";
import { explained } from "./errorMessages";
import { limitLength } from "../../ui/longText";

export interface ChatProps {
  readonly chat: Chat;
}

/**
 * Renders its children once chat is enabled and connected. They stay mounted if the connection drops, so typed text is
 * not lost.
 */
export function WithChat({ children }: { readonly children: (chat: Chat) => ComponentChildren }) {
  const chat = currentChat();
  const loaded = useRef<Chat | undefined>(undefined);
  if (readyNetwork() === undefined) return <Starting />;
  if (chatNote() === null || chat?.state === "unbound") return <TurnOn />;
  if (chat?.state === "ready") loaded.current = chat;
  return (
    <>
      {chat?.state !== "ready" && <p role="status">{t("Connecting to the chat server…")}</p>}
      {chat && chat === loaded.current && children(chat)}
    </>
  );
}

/**
 * The error from the last attempt to enable chat. It is stored outside the form, because the form is unmounted while
 * the chat connects.
 */
const failure = signal<string | undefined>(undefined);

function TurnOn() {
  const turnOn = explained(async () => (await import("./turnOn")).requireChat());
  const action = async (): Promise<void> => {
    failure.value = undefined;
    await turnOn().catch(async (error: unknown) => {
      if ((error as UserFacingError).code !== "CANCELLED") failure.value = await explain(error);
    });
  };
  return (
    <Empty text={t("Messages are end-to-end encrypted. This site can see who messages whom, but not the content.")}>
      <ActionForm look="primary" label={t("Enable chat")} action={action} />
      <Failure problem={failure.value} />
    </Empty>
  );
}

/** Shows the name of the account that a chat key belongs to. */
export function Person({ of }: { readonly of: string }) {
  const account = currentChat()?.accounts.get(of);
  return account === undefined ? <span>{t("Unknown player")}</span> : <PlayerName address={account} />;
}

/** Stands in for chat content that this app cannot display. */
export const Omitted = ({ kind }: { readonly kind: Message["omitted"] }) => (
  <em>
    {kind === "file" ? t("A picture or file that this app cannot show") : t("A message that this app cannot show")}
  </em>
);

/** A button that runs a chat action and shows a readable message if it fails. */
export const Act = ({ label, action }: { readonly label: string; readonly action: () => Promise<unknown> }) => (
  <ActionForm label={label} action={explained(action)} />
);

interface WriteProps {
  readonly max: number;
  send(text: string): Promise<unknown>;
}

/** Input field for a chat message. The text is preserved if sending fails. */
export function Write({ max, send }: WriteProps) {
  const typed = useSignal("");
  const { isBusy, problem, run } = useAction();
  const submit = (event: Event): void => {
    event.preventDefault();
    const text = typed.value;
    const sending = async (): Promise<void> => {
      await send(text.trim());
      // Remove only the sent text, because the player may have kept typing.
      if (typed.value.startsWith(text)) typed.value = typed.value.slice(text.length);
    };
    run(explained(sending));
  };
  return (
    <form class="chat-write" onSubmit={submit}>
      <input
        aria-label={t("Your message")}
        placeholder={t("Your message")}
        autocomplete="off"
        enterKeyHint="send"
        value={typed.value}
        onInput={({ currentTarget }) => {
          limitLength(currentTarget, max);
          typed.value = currentTarget.value;
        }}
      />
      <button class="primary" aria-busy={isBusy}>
        {t("Send")}
      </button>
      <Failure problem={problem} />
    </form>
  );
}

/** Returns a friend's status label: online, offline, or has not accepted the friend request. */
export function stateText(key: string): string {
  const state = currentChat()?.friendStates.get(key);
  return state === undefined
    ? ""
    : { online: t("Online"), offline: t("Offline"), none: t("Has not added you yet") }[state];
}

/** Says how long the relay keeps messages. */
export const Retention = () => (
  <p class="muted">
    {t("Messages are deleted after {days} days, or sooner if storage runs out.", { days: CHAT_LIMITS.days })}
  </p>
);
