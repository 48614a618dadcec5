import { useDueEntries } from "../../account/dueEntries";
import { playerName } from "../../account/knownNames";
import type { InboxEntry } from "../../chain/webApps";
import { plural, t } from "../../ui/language";
import { currentChat, unread } from "./session";

/**
 * Adds friend requests and unread conversations to the inbox. Loading this component also connects the chat, so the
 * player appears online.
 */
export function ChatEntries() {
  useDueEntries("chat", entries());
  return null;
}

function entries(): readonly InboxEntry[] {
  const chat = currentChat();
  if (chat === undefined) return [];
  const requestIds = new Set(chat.requests.map(({ id }) => id));
  const messages = unread.value.filter(({ id }) => !requestIds.has(id));
  const conversations = [...new Set(messages.map(({ conversation }) => conversation))].map((key) => {
    const account = chat.accounts.get(key);
    const team = chat.lists.teams.find(({ id }) => id === key);
    const count = messages.filter(({ conversation }) => conversation === key).length;
    const title = plural(count, "{count} new message", "{count} new messages");
    const sender = account === undefined ? t("Unknown player") : playerName(account);
    return {
      key,
      title,
      detail: team ? t("Team: {name}", { name: team.name }) : sender,
      href: `/friends/${account ?? key}`,
    };
  });
  // Anyone can send a request, so all of them share one entry.
  const requests = unread.value.length - messages.length;
  const title = plural(requests, "{count} friend request", "{count} friend requests");
  const detail = t("Accept or decline on the Friends page.");
  return [...conversations, ...(requests > 0 ? [{ key: "friend requests", title, detail, href: "/friends" }] : [])];
}
