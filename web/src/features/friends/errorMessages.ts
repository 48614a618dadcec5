import { ChatError } from "../../../../sdk/chat/chatError";
import { UserFacingError } from "../../ui/userFacingError";
import { t } from "../../ui/language";

const SENTENCES: Readonly<Record<ChatError["code"], string>> = {
  UNAVAILABLE: t("The chat server is not responding. Try again in a moment."),
  NO_SPACE: t("The chat server is out of storage space. Contact this site’s operator."),
  LIMITED: t("Too many requests. Wait a minute and try again."),
  FULL: t("This player has too many pending requests. Ask them to add you."),
  NO_CHAT: t("This player has not enabled chat. Ask them to open the Friends page."),
  OWN_ACCOUNT: t("That is your own account."),
  LIST_FULL: t("This list is limited to 100 entries. Remove one first."),
  LIST_UNREADABLE: t("Another app saved this list in a format that this site cannot read. Change it in that app."),
  BAD_TEXT: t("Your message is empty or too long."),
  BAD_TEAM: t("Enter a name of up to 40 characters and choose 1 to 9 friends."),
  TOO_MANY_TEAMS: t("You have created the maximum of 10 teams. Delete one first."),
  NOT_A_MEMBER: t("You are not in this team."),
  REJECTED: t("The chat server rejected the request. Check your device’s clock and reload the page."),
};

/** Wraps an action so that a `ChatError` is rethrown as a `UserFacingError` with a readable message. */
export const explained = (action: () => Promise<unknown>) => async (): Promise<void> => {
  await action().catch((cause: unknown) => {
    throw cause instanceof ChatError ? new UserFacingError(cause.code, SENTENCES[cause.code], { cause }) : cause;
  });
};
