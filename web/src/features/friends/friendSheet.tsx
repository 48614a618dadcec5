import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { Act, Person } from "./parts";
import { requireChat } from "./turnOn";
import { explained } from "./errorMessages";

/**
 * Prompts the player to choose a friend, and sends `text` to that friend. Rejects with `CANCELLED` if the player
 * dismisses the prompt.
 */
export const sendToFriend = (title: string, note: string, text: string): Promise<void> =>
  explained(async () => {
    const chat = await requireChat();
    const friends = chat.lists.entries.friends.filter((key) => chat.friendStates.get(key) !== "none");
    await showSheet(title, (done) => (
      <>
        <p>{friends.length === 0 ? t("Add a friend on the Friends page first.") : note}</p>
        <ul class="rows">
          {friends.map((key) => (
            <li key={key}>
              <Person of={key} />
              <Act label={t("Send")} action={() => chat.send(key, text).then(done)} />
            </li>
          ))}
        </ul>
      </>
    ));
  })();
