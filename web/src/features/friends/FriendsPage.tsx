import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { currentSite } from "../../chain/currentSite";
import { UserFacingError } from "../../ui/userFacingError";
import { TextField } from "../../ui/fields";
import { plural, t } from "../../ui/language";
import { Row, Section, Title } from "../../ui/parts";
import { ActionForm } from "../../chain/useAction";
import { remembered } from "../../account/remembered";
import { chatName } from "../../account/chatAccount";
import { Act, Person, WithChat, stateText, type ChatProps, Retention } from "./parts";
import { currentChat, markRead, secrets, unread } from "./session";
import { editTeam } from "./teamSheet";
import { explained } from "./errorMessages";

/** Page that lists the player's friend requests, friends and teams. */
export const FriendsPage = () => (
  <div class="column friends">
    <Title text={t("Friends")} back="/account" />
    <WithChat>
      {(chat) => (
        <>
          <Requests />
          <Add chat={chat} />
          <Conversations />
          <Retention />
          <Unreadable />
          <Blocked />
          <Export />
        </>
      )}
    </WithChat>
  </div>
);

function Unreadable() {
  const count = currentChat()?.unreadable.size ?? 0;
  if (count === 0) return null;
  return (
    <p class="muted">{t("Messages that could not be decrypted: {count}. Their senders are unknown.", { count })}</p>
  );
}

function Requests() {
  const chat = currentChat();
  const requests = chat?.requests ?? [];
  useEffect(() => markRead(requests));
  if (chat === undefined || requests.length === 0) return null;
  // A request's text is not shown, so an unknown sender can display nothing but their account. The oldest requests come
  // first, so new ones do not shift the buttons.
  return (
    <Section title={t("Friend requests")}>
      <ul class="rows">
        {requests.map(({ from }) => (
          <Row key={from} title={<Person of={from} />}>
            <div class="row">
              <Act label={t("Accept")} action={() => chat.befriend(chat.accounts.get(from) ?? "")} />
              <Act label={t("Decline")} action={() => chat.dismiss(from)} />
              <Act label={t("Block player")} action={() => chat.block(from)} />
            </div>
          </Row>
        ))}
      </ul>
    </Section>
  );
}

function Add({ chat }: ChatProps) {
  const typed = useSignal("");
  const add = async (): Promise<void> => {
    const site = currentSite.value;
    const { resolveAccount } = await import("../../chain/receiver");
    const { looksLikeAddress, readAddress } = await import("../../ui/typedAddress");
    const text = typed.value;
    if (site === undefined && !looksLikeAddress(text)) {
      throw new UserFacingError("NO_SITE", t("This site only offers games."));
    }
    await chat.befriend(site === undefined ? readAddress(text) : (await resolveAccount(site, text)).address);
  };
  return (
    <ActionForm look="primary" clears={typed} label={t("Add friend")} action={explained(add)}>
      <TextField label={t("Friend’s name or address")} value={typed} />
    </ActionForm>
  );
}

function Conversations() {
  const chat = currentChat();
  if (chat === undefined) return null;
  const { entries, teams } = chat.lists;
  const unreadBadge = (conversation: string) => {
    const count = unread.value.filter((message) => message.conversation === conversation).length;
    return count > 0 && <strong class="chat-count">{t("{count} unread", { count })}</strong>;
  };
  const link = (key: string) => (
    <a href={`/friends/${chat.accounts.get(key) ?? key}`}>
      <Person of={key} />
    </a>
  );
  return (
    <>
      <Section title={t("Your friends")}>
        {entries.friends.length === 0 && <p class="muted">{t("Nothing here yet.")}</p>}
        <ul class="rows">
          {entries.friends.map((key) => (
            <Row key={key} title={link(key)} detail={stateText(key)}>
              {unreadBadge(key)}
            </Row>
          ))}
        </ul>
      </Section>
      <Section title={t("Teams")}>
        <ul class="rows">
          {teams.map(({ id, name, members }) => (
            <Row
              key={id}
              title={
                <a href={`/friends/${id}`}>
                  <bdi>{name}</bdi>
                </a>
              }
              detail={plural(members.length, "{count} member", "{count} members")}
            >
              {unreadBadge(id)}
            </Row>
          ))}
        </ul>
        <div class="row">
          <Act label={t("Create team")} action={() => editTeam(chat)} />
          {chat.hasEarlier && <Act label={t("Load older requests")} action={() => chat.loadEarlier()} />}
        </div>
      </Section>
    </>
  );
}

function Blocked() {
  const chat = currentChat();
  if (chat === undefined || chat.lists.entries.blocked.length === 0) return null;
  return (
    <Section title={t("Blocked players and teams you left")}>
      <ul class="rows">
        {chat.lists.entries.blocked.map((entry) => (
          <Row
            key={entry}
            title={<Person of={entry.slice(0, 64)} />}
            detail={entry.includes("-") && t("Team created by this player")}
          >
            <Act label={t("Undo")} action={() => chat.block(entry, false)} />
          </Row>
        ))}
      </ul>
    </Section>
  );
}

function Export() {
  const nsec = useSignal<string | undefined>(undefined);
  const show = async (): Promise<void> => {
    const { nsecOf } = await import("./nsec");
    const secret = await secrets.get(chatName(remembered.value?.address ?? ""));
    nsec.value = secret && nsecOf(secret);
  };
  return (
    <details
      class="formula"
      onToggle={() => {
        nsec.value = undefined;
      }}
    >
      <summary>{t("Use another Nostr app")}</summary>
      <p>
        {t(
          "Other apps can only read your messages. They cannot send or delete messages here. In an app that supports NIP-17 and NIP-42, enter your chat key and add the address below as a relay for private messages.",
        )}
      </p>
      <p>
        {t("Anyone with your chat key can read your messages and send messages as you. The key cannot move funds.")}
      </p>
      <p>
        <code>{`${location.origin.replace("http", "ws")}/nostr`}</code>
      </p>
      {nsec.value ? <code translate={false}>{nsec.value}</code> : <Act label={t("Show chat key")} action={show} />}
    </details>
  );
}
