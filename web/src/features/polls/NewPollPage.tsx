import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { TextArea } from "../../ui/fields";
import { t } from "../../ui/language";
import { ActionForm } from "../../chain/useAction";
import { Secrecy } from "./parts";
import { createPoll } from "./polls";
import { splitList } from "../../ui/splitList";

/**
 * Page for creating a poll. The URL parameter `members` prefills the member list. If the parameter `team` is set, the
 * poll's link is sent to that team's chat.
 */
export const NewPollPage = () => <AccountFrame title={t("New poll")} back="/polls" Content={NewPoll} />;

function NewPoll({ user }: AccountProps) {
  const { query, route } = useLocation();
  const question = useSignal("");
  const choices = useSignal("");
  const members = useSignal(`${(query.members ?? user.address).replaceAll(",", "\n")}\n`);
  const action = async (): Promise<void> => {
    const pollId = await createPoll(user, {
      question: question.value,
      choices: choices.value.split("\n").filter((line) => line.trim() !== ""),
      members: splitList(members.value),
    });
    // A failure is only logged, because members also see the poll in their own lists.
    if (query.team) tellTeam(query.team, `${location.origin}/polls/${pollId}`).catch(console.warn);
    route(`/polls/${pollId}`, true);
  };
  return (
    <div class="column polls">
      <ActionForm look="primary" label={t("Create poll")} action={action}>
        <TextArea label={t("Your question")} value={question} rows={2} />
        <TextArea label={t("Choices (one per line)")} value={choices} />
        <TextArea label={t("Members: 5 to 128 names or addresses")} value={members} rows={5} />
      </ActionForm>
      <Secrecy />
    </div>
  );
}

async function tellTeam(team: string, link: string): Promise<void> {
  const chat = (await import("../friends/session")).currentChat();
  if (chat?.teamOf(team)) await chat.send(team, link);
}
