import type { Site } from "../../chain/site";
import { connect, connection } from "./connection";
import { ActionForm } from "../../ui/useAction";
import { installedWallets, phoneLinks, walletChoices } from "./walletChoices";

/** Offers every way to sign. */
export function WalletPicker({ site }: { readonly site: Site }) {
  const locked = connection.value?.choice.name;
  return (
    <div role="group" aria-label="Choose a wallet">
      <p>
        <strong>{locked === undefined ? "Connect a wallet." : `${locked} is locked.`}</strong>{" "}
        {site.isLocal && "The test wallet lives in this page: there is nothing to install."}
      </p>
      <div class="row">
        {walletChoices(site).map((choice) => (
          <ActionForm key={choice.id} label={choice.name} action={() => connect(site, choice)} />
        ))}
      </div>
      {installedWallets().length === 0 && (
        <p class="muted row">
          No wallet was found in this browser. On a phone, open this page in:
          {Object.entries(phoneLinks(location)).map(([name, href]) => (
            <a key={name} href={href}>
              {name}
            </a>
          ))}
        </p>
      )}
      {installedWallets().length === 0 && (
        <p class="muted">
          Is this a wallet’s own browser? Some add their script in a way that this site forbids, because it guards keys.
          Then <a href="/coins">sign in</a>, and send coins from your wallet to that address.
        </p>
      )}
    </div>
  );
}
