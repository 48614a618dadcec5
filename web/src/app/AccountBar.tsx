import { useSignal } from "@preact/signals";
import { nativeToken, readyNetwork } from "../chain/networkState";
import { Icon } from "../ui/Icon";
import { Avatar } from "../ui/Identity";
import { amountText } from "../ui/text";
import { remembered } from "../account/remembered";
import { useStanding } from "../account/standing";
import { t } from "../ui/language";
import { accountText } from "../account/knownNames";
import { useReminders } from "../account/reminders";

/**
 * The balance is rounded down to a multiple of this many wei. A smaller amount, such as the one wei that opens an
 * account, has too many digits for a phone's header.
 */
const SHOWN_WEI = 10n ** 12n;

/** Shows the signed-in account in the page header, or a sign-in button if there is none. */
export function AccountBar() {
  const address = remembered.value?.address;
  const [standing, reminders, hasFailed] = [useStanding().value, useReminders(), useSignal(false)];
  if (address !== undefined) {
    const account = accountText(address);
    const count = reminders.reduce((sum, reminder) => sum + reminder.count, standing?.tables.length ?? 0);
    return (
      <div class="account" data-account={address}>
        {standing !== undefined && (
          <a class="button" href="/wallet" translate={false} title={t("Game balance")}>
            <Icon name="play" />
            {amountText(standing.nativeBalance - (standing.nativeBalance % SHOWN_WEI), nativeToken())}
          </a>
        )}
        <a href="/account">
          <span class="visually-hidden">{t("Your account, {account}", { account })}</span>
          <Avatar address={address} />
          {count > 0 && <span class="count">{count}</span>}
        </a>
      </div>
    );
  }
  const open = (): Promise<unknown> =>
    import("../account/SignInSheet").then(
      // `signIn` rejects only if the user closes the sheet.
      ({ signIn }) => signIn().catch(() => undefined),
      () => (hasFailed.value = true),
    );
  // Browsers do not retry a failed module import, so after a failure the button reloads the page.
  return (
    <div class="account">
      <button disabled={!readyNetwork()} onClick={() => (hasFailed.value ? location.reload() : void open())}>
        {hasFailed.value ? t("Offline: reload") : t("Sign in")}
      </button>
    </div>
  );
}
