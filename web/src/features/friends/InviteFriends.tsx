import { useSignal } from "@preact/signals";
import { t } from "../../ui/language";
import { Row } from "../../ui/parts";
import { Act, Person, stateText } from "./parts";
import { currentChat } from "./session";

/**
 * Lists the player's friends and teams, each with a button that sends them the link to a table that is waiting for
 * players.
 */
export function InviteFriends({ link }: { readonly link: string }) {
  const chat = currentChat();
  const invited = useSignal<readonly string[]>([]);
  if (chat === undefined) return null;
  const invite = (conversation: string) => {
    const send = async () =>
      chat.send(conversation, link).then(() => {
        invited.value = [...invited.value, conversation];
      });
    return invited.value.includes(conversation) ? (
      <small>{t("Invited")}</small>
    ) : (
      <Act label={t("Invite")} action={send} />
    );
  };
  return (
    <div class="friends">
      <ul class="rows" aria-label={t("Friends")}>
        {chat.lists.entries.friends.map((key) => (
          <Row key={key} title={<Person of={key} />} detail={stateText(key)}>
            {invite(key)}
          </Row>
        ))}
        {chat.lists.teams.map(({ id, name }) => (
          <Row key={id} title={<bdi>{name}</bdi>}>
            {invite(id)}
          </Row>
        ))}
      </ul>
    </div>
  );
}
