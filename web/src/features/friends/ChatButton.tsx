import { Lazy } from "../../ui/Lazy";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { chatNote } from "../../account/chatAccount";
import { remembered } from "../../account/remembered";
import type { TableProps } from "./TableChat";

const tableChat = async () => (await import("./TableChat")).TableChat;
const turningOn = async () => (await import("./TableChat")).TurningOn;

/**
 * Button that opens the chat at a game table. If the player has not enabled chat, no chat code is loaded until the
 * button is pressed.
 */
export function ChatButton(props: TableProps) {
  // Chat needs an account, and a guest who signed in during a game would lose the seat.
  if (remembered.value === undefined) return null;
  if (chatNote() !== null) return <Lazy isQuiet load={tableChat} props={props} />;
  const show = () =>
    void showSheet(t("Chat"), (done) => <Lazy load={turningOn} props={{ done }} />).catch(() => undefined);
  return (
    <button class="plain table-chat" onClick={show}>
      {t("Chat")}
    </button>
  );
}
