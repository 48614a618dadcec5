import { useSignal } from "@preact/signals";
import type { Chat } from "../../../../sdk/chat/chat";
import type { Team } from "../../../../sdk/chat/lists";
import { TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { ActionForm } from "../../chain/useAction";
import { Person, type ChatProps } from "./parts";
import { explained } from "./errorMessages";

/**
 * Prompts for the name and members of a new team, or edits a team that the player created. Rejects with `CANCELLED` if
 * the player dismisses the prompt.
 */
export const editTeam = (chat: Chat, team?: Team): Promise<void> =>
  showSheet(team ? t("Edit team") : t("Create team"), (done) => <TeamForm chat={chat} team={team} done={done} />);

function TeamForm({ chat, team, done }: ChatProps & { readonly team: Team | undefined; done(): void }) {
  const present = team?.members.filter((key) => key !== chat.key) ?? [];
  const name = useSignal(team?.name ?? "");
  const chosen = useSignal<readonly string[]>(present);
  const toggle = (key: string): void => {
    chosen.value = chosen.value.includes(key) ? chosen.value.filter((each) => each !== key) : [...chosen.value, key];
  };
  const friends = chat.lists.entries.friends.filter((key) => chat.friendStates.get(key) !== "none");
  const save = explained(() => chat.saveTeam(name.value, chosen.value, team?.id).then(done));
  return (
    <ActionForm look="primary" label={t("Save team")} action={save}>
      <TextField label={t("Team name")} value={name} />
      <div class="choices chat-members" role="group" aria-label={t("Members")}>
        {[...new Set([...present, ...friends])].map((key) => (
          <label key={key}>
            <input type="checkbox" checked={chosen.value.includes(key)} onChange={() => toggle(key)} />
            <Person of={key} />
          </label>
        ))}
      </div>
    </ActionForm>
  );
}
