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
          This browser has no wallet. On a phone, open this page in:
          {Object.entries(phoneLinks(location)).map(([name, href]) => (
            <a key={name} href={href}>
              {name}
            </a>
          ))}
        </p>
      )}
    </div>
  );
}
