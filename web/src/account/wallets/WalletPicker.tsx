import { getAddress } from "ethers";
import type { Site } from "../../chain/site";
import { askWallet, type WalletAccount } from "../../chain/wallet";
import { ActionForm } from "../../chain/useAction";
import { requireStorage } from "../requireStorage";
import { installedWallets, phoneLinks, walletChoices, type WalletChoice } from "./walletChoices";
import { t } from "../../ui/language";

interface PickerProps {
  readonly site: Site;
  /** Called with the account selected in the chosen wallet, and with that wallet's ID. */
  readonly use: (account: WalletAccount, id: string) => Promise<string | void> | void;
}

/**
 * Lets the user pick one of the wallets installed in this browser. If there are none, it shows links to mobile wallets.
 */
export function WalletPicker({ site, use }: PickerProps) {
  const connect = async ({ id, open }: WalletChoice): Promise<string | void> => {
    requireStorage();
    const wallet = await open();
    const [address = ""] = await askWallet<readonly string[]>(wallet, "eth_requestAccounts");
    return use({ wallet, address: getAddress(address) }, id);
  };
  return (
    <div role="group" aria-label={t("Choose a wallet")}>
      <div class="row">
        {walletChoices(site).map((choice) => (
          <ActionForm key={choice.id} label={choice.name} action={() => connect(choice)} />
        ))}
      </div>
      {installedWallets().length === 0 && (
        <details class="formula">
          <summary>{t("My wallet is not listed")}</summary>
          <p class="row">
            {t("On a phone, open this page in:")}
            {Object.entries(phoneLinks(location)).map(([name, href]) => (
              <a key={name} href={href}>
                {name}
              </a>
            ))}
          </p>
          <p>
            {t(
              "To protect your keys, this site blocks the scripts that some in-app wallet browsers inject. If your wallet is affected, create an account here and send funds to its address.",
            )}
          </p>
        </details>
      )}
    </div>
  );
}
