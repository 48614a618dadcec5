import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { CHAT_LIMITS } from "../../../../protocol/nostr/chat";
import type { Team } from "../../../../sdk/chat/lists";
import type { Message } from "../../../../sdk/chat/messages";
import { sharedIn } from "../attachments/sharedFile";
import { playerName } from "../../account/knownNames";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { plural, t } from "../../ui/language";
import { Empty, Title } from "../../ui/parts";
import { momentText } from "../../ui/text";
import { Failure } from "../../chain/useAction";
import { InvitationLink } from "./InvitationLink";
import { Act, Omitted, Person, WithChat, Write, stateText, type ChatProps, Retention } from "./parts";
import { currentChat, markRead } from "./session";
import { editTeam } from "./teamSheet";
import { deployedApps } from "../../chain/deployedApps";
import { LongText } from "../../ui/longText";

/**
 * Matches the path of an invitation to a table on this site. The invitation's page shows the wager. Invitations and polls
 * are the only message texts that are rendered as links.
 */
const INVITATION = /^\/i\/[0-9a-z]{12}$/;

const chatExtensions = () => deployedApps().flatMap(({ chat }) => chat ?? []);

/**
 * Shows the conversation with a friend or a team.
 * @param id A friend's address, a team ID, or the chat key of a friend who has no profile.
 */
export function ConversationPage({ id }: { readonly id: string }) {
  const chat = currentChat();
  const isAccount = /^0x[0-9a-f]{40}$/i.test(id);
  if (!isAccount && !/^[0-9a-f]{64}(-[0-9a-f]{8})?$/.test(id)) return <NoSuchPage />;
  const team = chat?.teamOf(id);
  // Use the last match, because a friend who changed chat keys is listed again under the new key.
  const friend = chat?.lists.entries.friends.findLast((key) =>
    [key, chat.accounts.get(key)].includes(id.toLowerCase()),
  );
  const conversation = team?.id ?? friend;
  // A team's creator chooses its name, which without the prefix could imitate a player's.
  const teamTitle = team && t("Team: {name}", { name: team.name });
  const title = isAccount ? { text: playerName(id), id } : { text: teamTitle ?? t("Friends") };
  return (
    <div class="column friends">
      <Title {...title} back="/friends" />
      <WithChat>
        {(chat) =>
          conversation !== undefined ? (
            <Conversation chat={chat} conversation={conversation} team={team} />
          ) : isAccount ? (
            <Empty text={t("This player is not your friend yet.")}>
              <Act label={t("Add friend")} action={() => chat.befriend(id)} />
            </Empty>
          ) : (
            <p>{t("You are not in this team.")}</p>
          )
        }
      </WithChat>
    </div>
  );
}

interface ConversationProps extends ChatProps {
  readonly conversation: string;
  readonly team: Team | undefined;
}

function Conversation(props: ConversationProps) {
  const { chat, conversation, team } = props;
  const { route } = useLocation();
  const missed = useSignal(0);
  const messages = currentChat()?.shown.filter((message) => message.conversation === conversation) ?? [];
  useEffect(() => {
    const mark = (): void => void (document.hidden || markRead(messages));
    mark();
    document.addEventListener("visibilitychange", mark);
    return () => document.removeEventListener("visibilitychange", mark);
  });
  const send = async (text: string): Promise<void> => {
    missed.value = await chat.send(conversation, text);
  };
  const invite = async (): Promise<void> => {
    const path = await (await import("./invitation")).chooseTable(team?.members.length ?? 2);
    await send(location.origin + path);
    route(path);
  };
  return (
    <>
      {team === undefined && <p class="muted">{stateText(conversation)}</p>}
      {/* The log uses `column-reverse`, so that the browser stays scrolled to the newest message. */}
      <div class="chat-log" role="log" aria-label={t("Chat")} tabIndex={0}>
        <div>
          {chat.hasEarlier && <Act label={t("Load earlier messages")} action={() => chat.loadEarlier()} />}
          {messages.map((message) => (
            <Bubble key={message.id} message={message} isOwn={message.from === chat.key} hasName={team !== undefined} />
          ))}
        </div>
      </div>
      <Write max={CHAT_LIMITS.text} send={send} />
      <Failure
        problem={
          missed.value > 0
            ? plural(missed.value, "Not delivered to {count} member", "Not delivered to {count} members")
            : undefined
        }
      />
      <Retention />
      <div class="row">
        <Act label={t("Invite to a game")} action={invite} />
        {team && <TeamLinks chat={chat} team={team} />}
        <Membership {...props} leave={() => route("/friends")} />
      </div>
      {team && (
        <ul class="rows" aria-label={t("Members")}>
          {team.members.map((key) => (
            <li key={key}>
              <a href={`/players/${chat.accounts.get(key)}`}>
                <Person of={key} />
              </a>
              {key !== chat.key && !chat.lists.entries.blocked.includes(key) && (
                <Act label={t("Block player")} action={() => chat.block(key)} />
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

function TeamLinks({ chat, team }: { readonly chat: ChatProps["chat"]; readonly team: Team }) {
  const accounts = team.members.flatMap((key) => chat.accounts.get(key) ?? []);
  const links = chatExtensions().flatMap(({ teamLinks }) => Object.entries(teamLinks(team.id, accounts)));
  return links.map(([href, label]) => (
    <a key={href} class="button" href={href}>
      {label}
    </a>
  ));
}

function Membership({ chat, conversation, team, leave }: ConversationProps & { leave(): void }) {
  const block = () => chat.block(conversation).then(leave);
  if (team !== undefined && team.creator !== chat.key) return <Act label={t("Leave team")} action={block} />;
  return team === undefined ? (
    <>
      <Act label={t("Remove friend")} action={() => chat.dismiss(conversation).then(leave)} />
      <Act label={t("Block player")} action={block} />
    </>
  ) : (
    <>
      <Act label={t("Edit team")} action={() => editTeam(chat, team)} />
      <Act label={t("Delete team")} action={() => chat.endTeam(team.id).then(leave)} />
    </>
  );
}

interface BubbleProps {
  readonly message: Message;
  readonly isOwn: boolean;
  readonly hasName: boolean;
}

function Bubble({ message, isOwn, hasName }: BubbleProps) {
  const { from, text, omitted, time, purpose, hasOtherRecipients } = message;
  const path = text.startsWith(location.origin) ? text.slice(location.origin.length) : "";
  const file = sharedIn(text);
  const [appLabel] = chatExtensions().flatMap(({ labelOf }) => labelOf(path) ?? []);
  return (
    <div class={isOwn ? "bubble own" : "bubble"}>
      {hasName && !isOwn ? (
        <Person of={from} />
      ) : (
        <span class="visually-hidden">
          <Person of={from} />
        </span>
      )}
      {purpose === "request" ? (
        <em>{t("Friend request")}</em>
      ) : INVITATION.test(path) ? (
        <InvitationLink path={path} sentAt={time} />
      ) : appLabel ? (
        <a href={path}>{appLabel}</a>
      ) : file ? (
        <Act
          label={t("Download private file")}
          action={async () => (await import("../attachments/saveFile")).saveShared(file)}
        />
      ) : (
        text !== "" && <LongText text={text} max={CHAT_LIMITS.text} />
      )}
      {omitted && <Omitted kind={omitted} />}
      {hasOtherRecipients && <small>{t("Also sent to people outside this chat")}</small>}
      <small>{momentText(time)}</small>
    </div>
  );
}
