import "./friends.css";
import { useLocation } from "preact-iso/router";
import { plural } from "../../ui/language";
import { unread } from "./session";

/** Tells of new messages on any page, and keeps the player online. */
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
