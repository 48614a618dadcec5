import { signal, useSignal, type ReadonlySignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { MAX_CHAT_LENGTH } from "../../../../protocol/nostr/nostr";
import type { Chat } from "../../../../sdk/chat/chat";
import { PHRASES, TableTalk, type Line, type Phrase } from "../../../../sdk/chat/tableTalk";
import { remembered } from "../../account/remembered";
import { UserFacingError } from "../../ui/userFacingError";
import { nameOf } from "../../account/PlayerLink";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { isTurnAlerted } from "../../account/turnAlert";
import { Act, Omitted, Person, WithChat, Write } from "./parts";
import { currentChat, lineTakers } from "./session";

export interface TableProps {
  /** Name that identifies the game table. */
  readonly table: string;
  /** Lowercase addresses of the players at the table. */
  readonly owners: readonly string[];
}

/** How long the latest chat message stays visible above the table. */
const LINE_MS = 6_000;
const MESSAGES: Readonly<Record<Phrase, string>> = {
  hello: t("Hello!"),
  luck: t("Good luck!"),
  nice: t("Nice move!"),
  oops: t("Oops!"),
  thanks: t("Thanks!"),
  goodGame: t("Good game!"),
};

const ignore = (): undefined => undefined;
const Said = ({ line: { account, phrase, text } }: { readonly line: Line }) => (
  <>
    <strong translate={false}>{nameOf(account)}</strong>{" "}
    <bdi>{phrase ? MESSAGES[phrase] : (text ?? <Omitted kind="other" />)}</bdi>
  </>
);

/** Sheet content that prompts the player to enable chat, and calls `done` once chat is ready. */
export const TurningOn = ({ done }: { done(): void }) => <WithChat>{() => <Done done={done} />}</WithChat>;

function Done({ done }: { done(): void }) {
  useEffect(done, []);
  return null;
}

/**
 * Shows the chat button at a game table, and briefly displays the latest message. No chat data is passed to the game's
 * board.
 */
export function TableChat({ table, owners }: TableProps) {
  const own = remembered.value?.address.toLowerCase() ?? "";
  const others = owners.filter((owner) => owner !== own);
  const chat = currentChat();
  const revision = useMemo(() => signal(0), []);
  const talk = useMemo(
    () => chat && new TableTalk(chat, table, { own, others }, () => revision.value++),
    [chat, `${others}`],
  );
  const isReady = chat?.state === "ready";
  useEffect(() => {
    if (talk === undefined || !isReady) return undefined;
    const take = (from: string, text: string): void => void talk.hear(from, text).catch(ignore);
    lineTakers.add(take);
    talk.greet().catch(ignore);
    return () => void lineTakers.delete(take);
  }, [talk, isReady]);
  const last = revision.value >= 0 ? talk?.lines.at(-1) : undefined;
  const faded = useSignal<Line | undefined>(undefined);
  useEffect(() => {
    const timer = setTimeout(() => {
      faded.value = last;
    }, LINE_MS);
    return () => clearTimeout(timer);
  }, [last]);
  const show = () =>
    showSheet(t("Chat"), (done) => (
      <WithChat>{(chat) => talk && <Talk chat={chat} talk={talk} revision={revision} done={done} />}</WithChat>
    ));
  return (
    <>
      <button class="plain table-chat" onClick={() => void show().catch(ignore)}>
        {t("Chat")}
      </button>
      <span aria-live="polite">
        {last && last !== faded.value && (
          <span key={last} class="table-line">
            <Said line={last} />
          </span>
        )}
      </span>
    </>
  );
}

interface TalkProps {
  readonly chat: Chat;
  readonly talk: TableTalk;
  readonly revision: ReadonlySignal<number>;
  done(): void;
}

function Talk({ chat, talk, revision, done }: TalkProps) {
  const blocked = (revision.value >= 0 && currentChat()?.lists.entries.blocked) || [];
  const keys = [...talk.neighbours.keys()].filter((key) => !blocked.includes(key));
  const say = async (said: Parameters<TableTalk["say"]>[0]): Promise<void> => {
    if (!(await talk.say(said))) throw new UserFacingError("UNHEARD", t("Nobody else at this table has enabled chat."));
  };
  const allow = (allows: boolean): void => void talk.allow(allows).catch(ignore);
  return (
    <div class="stack friends">
      {/* The board is removed while the text field is shown, so it cannot even make its automatic moves. */}
      {isTurnAlerted.value && <strong role="status">{t("It is your move. Close the chat to continue.")}</strong>}
      <div class="chat-log" role="log" aria-label={t("Chat")} tabIndex={0}>
        <div>
          {talk.lines.map((line) => (
            <p key={line}>
              <Said line={line} />
            </p>
          ))}
        </div>
      </div>
      <div class="row">
        {PHRASES.map((phrase) => (
          <Act key={phrase} label={MESSAGES[phrase]} action={() => say({ phrase }).then(done)} />
        ))}
      </div>
      {keys.some((key) => !chat.lists.trusts(key)) && (
        <label class="check">
          <input type="checkbox" checked={talk.allows} onChange={({ currentTarget }) => allow(currentTarget.checked)} />
          {t("Allow typed messages with players who also allow them")}
        </label>
      )}
      {keys.some((key) => talk.takesText(key)) && <Write max={MAX_CHAT_LENGTH} send={(text) => say({ text })} />}
      <ul class="rows">
        {keys.map((key) => (
          <li key={key}>
            <div>
              <Person of={key} />
            </div>
            <Act label={t("Block player")} action={() => chat.block(key)} />
          </li>
        ))}
      </ul>
    </div>
  );
}
