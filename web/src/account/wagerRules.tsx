import { allowsWager } from "../../../protocol/api/siteNetwork";
import { ServerError } from "../../../sdk/site/server";
import { requireNetwork } from "../chain/networkState";
import { t } from "../ui/language";
import { showSheet } from "../ui/Sheet";

/**
 * Applies the operator's rules before an account risks `wager` wei in a game. If the site has a minimum age, the player
 * confirms it once per account and browser, and again if the operator raises it.
 * @throws ServerError `WAGERS_DISABLED` if the site offers only free games.
 * @throws UserFacingError `CANCELLED` if the player does not confirm their age.
 */
export async function requireWagerAllowed(account: string, wager: bigint): Promise<void> {
  const network = requireNetwork();
  if (!allowsWager(network, wager)) throw new ServerError("WAGERS_DISABLED");
  const age = network.wagers?.minimumAge ?? 0;
  const key = `confirmed age ${account.toLowerCase()}`;
  if (wager === 0n || Number(localStorage.getItem(key)) >= age) return;
  await showSheet(t("Confirm your age"), (done) => (
    <div class="stack">
      <p>
        {t("You must be at least {age} years old to wager.", { age })}{" "}
        {t("You can lose the money that you wager. Free games are always available.")}
      </p>
      {network.links?.terms && (
        <a href={network.links.terms} target="_blank" rel="noopener">
          {t("Terms")}
        </a>
      )}
      <button class="primary" onClick={done}>
        {t("I am {age} or older", { age })}
      </button>
    </div>
  ));
  localStorage.setItem(key, `${age}`);
}
