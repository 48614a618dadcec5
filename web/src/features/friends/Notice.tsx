import "./friends.css";
import { useLocation } from "preact-iso/router";
import { plural } from "../../ui/language";
import { unread } from "./session";

/**
 * Shows a notification of unread chat messages on any page. Loading this component also connects the chat, so the
 * player appears online.
 */
export function Notice() {
  const [count, { path }] = [unread.value.length, useLocation()];
  return (
    <div class="chat-news" aria-live="polite">
      {count > 0 && !path.startsWith("/friends") && (
        <a key={count} class="chat-notice" href="/friends">
          {plural(count, "{count} new message", "{count} new messages")}
        </a>
      )}
    </div>
  );
}
