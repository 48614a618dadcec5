import { useSignal } from "@preact/signals";
import { nativeToken, readyNetwork } from "../chain/networkState";
import { Icon } from "../ui/Icon";
import { Avatar } from "../ui/Identity";
import { amountText } from "../ui/text";
import { remembered } from "../account/remembered";
import { useAccountSummary } from "../account/accountSummary";
import { t } from "../ui/language";
import { playerName } from "../account/knownNames";
import { dueEntries } from "../account/dueEntries";
import { Lazy } from "../ui/Lazy";

/**
 * The balance is rounded down to a multiple of this many wei. A smaller amount, such as the one wei that opens an
 * account, has too many digits for a phone's header.
 */
const SHOWN_WEI = 10n ** 12n;

const inboxWatch = async () => (await import("../features/inbox/InboxWatch")).InboxWatch;

const AppsLink = () => (
  <a class="icon-link" href="/apps" aria-label={t("All apps")} title={t("All apps")}>
    <Icon name="apps" />
  </a>
);

/** Shows the signed-in account and its inbox in the page header, or a sign-in button if there is none. */
export function AccountBar() {
  const address = remembered.value?.address;
  const summary = useAccountSummary().value;
  const hasFailed = useSignal(false);
  if (address !== undefined) {
    const account = playerName(address);
    const count = dueEntries().length + (summary?.tables.length ?? 0);
    return (
      <div class="account" data-account={address}>
        {summary !== undefined && (
          <a class="button" href="/wallet" translate={false} title={t("Game balance")}>
            <Icon name="play" />
            {amountText(summary.nativeBalance - (summary.nativeBalance % SHOWN_WEI), nativeToken())}
          </a>
        )}
        <AppsLink />
        <a class="icon-link" href="/inbox" title={t("Inbox")} aria-live="polite">
          <span class="visually-hidden">{t("Inbox")}</span>
          <Icon name="bell" />
          {count > 0 && (
            <span key={count} class="count">
              {count}
            </span>
          )}
        </a>
        {readyNetwork() && <Lazy key={address} isQuiet load={inboxWatch} props={{ account: address.toLowerCase() }} />}
        <a href="/account" title={account}>
          <span class="visually-hidden">{t("Your account, {account}", { account })}</span>
          <Avatar address={address} />
        </a>
      </div>
    );
  }
  const open = (): Promise<unknown> =>
    import("../account/SignInSheet").then(
      // `signIn` rejects only if the user closes the sheet.
      ({ signIn }) => signIn().catch(() => undefined),
      () => {
        hasFailed.value = true;
      },
    );
  // Browsers do not retry a failed module import, so after a failure the button reloads the page.
  return (
    <div class="account">
      <AppsLink />
      <button disabled={!readyNetwork()} onClick={() => (hasFailed.value ? location.reload() : void open())}>
        {hasFailed.value ? t("Offline: reload") : t("Sign in")}
      </button>
    </div>
  );
}
