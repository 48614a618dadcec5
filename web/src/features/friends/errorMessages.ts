import { ChatError } from "../../../../sdk/chat/chatError";
import { UserFacingError } from "../../ui/userFacingError";
import { t } from "../../ui/language";

const SENTENCES: Readonly<Record<ChatError["code"], string>> = {
  UNAVAILABLE: t("The chat server does not answer. Try again in a moment."),
  LIMITED: t("That was a lot at once. Wait a minute and try again."),
  FULL: t("This player has too many messages from strangers. Ask them to add you."),
  NO_CHAT: t("This player has not turned chat on. Ask them to open Friends."),
  OWN_ACCOUNT: t("That is your own account."),
  LIST_FULL: t("This list has 100 entries. Remove one first."),
  BAD_TEXT: t("Write something, or make it shorter."),
  BAD_TEAM: t("Give a name of at most 40 characters, and choose one to nine friends."),
  TOO_MANY_TEAMS: t("You have founded ten teams. End one first."),
  NOT_A_MEMBER: t("You are not in this team."),
  REJECTED: t("The chat server refuses this. Check this device’s clock, and load the page again."),
};

/** Returns an action that explains the errors of chat. */
export const explained = (action: () => Promise<unknown>) => async (): Promise<void> => {
  await action().catch((cause: unknown) => {
    throw cause instanceof ChatError ? new UserFacingError(cause.code, SENTENCES[cause.code], { cause }) : cause;
  });
};
