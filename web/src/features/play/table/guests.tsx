import { signal } from "@preact/signals";
import { guest, remembered } from "../../../account/remembered";
import { isGuestAddress } from "../../../chain/guests";
import { server } from "../../../chain/networkState";
import { Failure, useAction } from "../../../chain/useAction";
import { t } from "../../../ui/language";

const guests = signal<ReadonlySet<string>>(new Set());
const asked = new Set<string>();

/**
 * Returns true if a player is known to be a guest. A component that calls this re-renders when it turns out to be one.
 * Each address is looked up once, because a guest always stays a guest.
 */
export function isKnownGuest(owner: string): boolean {
  if (!asked.has(owner)) {
    asked.add(owner);
    isGuestAddress(server, owner).then(
      (isGuest) => {
        if (isGuest) guests.value = new Set(guests.peek()).add(owner);
      },
      () => asked.delete(owner),
    );
  }
  return owner === guest.value || guests.value.has(owner);
}

/** Returns true if a game has a guest, and so counts toward no rating or quest. A game with a wager never has one. */
export const hasGuest = ({ stake, seats }: { readonly stake: string; readonly seats: readonly string[] }): boolean =>
  stake === "0" && seats.some(isKnownGuest);

/** The row on the result card of a game with a guest. It offers the guest an account. */
export function GuestResult({ owner }: { readonly owner: string }) {
  const { run, problem } = useAction();
  if (!isKnownGuest(owner)) {
    return <p class="muted">{t("Games with a guest do not count toward ratings or quests.")}</p>;
  }
  const isSignedIn = remembered.value !== undefined;
  const signUp = (): void => run(async () => (await import("../../../account/SignUpSheet")).signUp());
  return (
    <>
      <div class="result-row">
        <div key={isSignedIn}>
          <strong>{isSignedIn ? t("Your account is ready.") : t("You played as a guest")}</strong>
          <small>{isSignedIn ? t("Your next game can be rated.") : t("Get a rating and earn items.")}</small>
        </div>
        {!isSignedIn && <button onClick={signUp}>{t("Sign up")}</button>}
      </div>
      <Failure problem={problem} />
    </>
  );
}
