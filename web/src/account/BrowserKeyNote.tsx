import { player } from "./player";

/** Reminds a player without a passkey that only this browser has the key. */
export function BrowserKeyNote() {
  if (player.value?.kind !== "browser") return null;
  return (
    <p class="note">
      Your key is kept in this browser alone. <a href="/coins">Write down its twelve words</a> before you play for more.
    </p>
  );
}
