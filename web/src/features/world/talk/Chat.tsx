import { useComputed, useSignal, type ReadonlySignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { MAX_CHAT_LENGTH } from "../../../../../protocol/nostr/nostr";
import { t } from "../../../ui/language";
import { limitLength } from "../../../ui/longText";

export interface Line {
  readonly key: string;
  readonly name: string;
  readonly text: string;
}

interface Conversation {
  readonly visit: { readonly key: string };
  readonly lines: ReadonlySignal<readonly Line[]>;
  readonly others: ReadonlySignal<readonly unknown[]>;
  readonly isConnected: ReadonlySignal<boolean>;
  say(text: string): Promise<void>;
  mute(key: string): void;
}

/** Explains how to walk and look around, on the first visit in this browser. */
export function ControlsHint() {
  const isShown = useSignal(localStorage.getItem("knowsControls") === null);
  useEffect(() => localStorage.setItem("knowsControls", ""), []);
  if (!isShown.value) return null;
  return (
    <p>
      {matchMedia("(pointer: coarse)").matches
        ? t("Tap the ground to walk. Drag to look around.")
        : t("Walk with the arrow keys or WASD, or tap the ground. Drag to look around.")}{" "}
      <button
        onClick={() => {
          isShown.value = false;
        }}
      >
        {t("Got it")}
      </button>
    </p>
  );
}

export const ChatLog = ({ chat }: { readonly chat: Conversation }) => (
  <ul class="world-log" aria-live="polite" aria-label={t("Chat")}>
    {chat.lines.value.map((line) => (
      <li key={line}>
        <strong translate={false}>{line.name}</strong>{" "}
        {line.key !== chat.visit.key && (
          <button class="plain" onClick={() => chat.mute(line.key)}>
            {t("Mute")}
          </button>
        )}{" "}
        <bdi>{line.text}</bdi>
      </li>
    ))}
  </ul>
);

export function ChatForm({ chat }: { readonly chat: Conversation }) {
  const typed = useSignal("");
  const count = useComputed(() => chat.others.value.length).value;
  const isConnected = chat.isConnected.value;
  const submit = (event: Event): void => {
    event.preventDefault();
    if (typed.value.trim() === "" || !isConnected) return;
    void chat.say(typed.value.trim());
    typed.value = "";
    // Release focus, so that the keyboard controls the avatar again.
    (document.activeElement as HTMLElement | null)?.blur();
  };
  const hint = count === 0 ? t("No one is nearby") : t("Say something to {count} nearby", { count });
  return (
    <form onSubmit={submit}>
      <input
        aria-label={t("Say")}
        placeholder={isConnected ? hint : t("Connecting…")}
        enterKeyHint="send"
        value={typed.value}
        onInput={({ currentTarget }) => {
          limitLength(currentTarget, MAX_CHAT_LENGTH);
          typed.value = currentTarget.value;
        }}
      />
      <button>{t("Say")}</button>
    </form>
  );
}
