import { useSignal } from "@preact/signals";
import { ZeroAddress } from "ethers";
import { passDays } from "../chain/localNetwork";
import type { Site } from "../chain/site";
import { ownKeyOf } from "../../../sdk/site/guest";
import { refreshNetwork, requireNetwork } from "../shell/networkState";
import { useReading } from "../shell/readings";
import { chainSeconds } from "../../../sdk/site/server";
import { LANGUAGES, choose, language, theme } from "../shell/settings";
import { SelectField } from "../ui/fields";
import { Avatar } from "../ui/Identity";
import { Age, Row, Section } from "../ui/parts";
import { showSheet } from "../ui/Sheet";
import { amountText, dayText } from "../ui/text";
import { ActionForm } from "../ui/useAction";
import { accountsOf, ledgerAccount, unitOf } from "../wallet/layer2";
import { currentHolder } from "./holder";
import { SiteFrame, type HolderProps } from "./HolderFrame";
import { store } from "./owner";
import { forgetGuest } from "./player";
import { Recovery } from "./Recovery";
import { remembered, type Remembered } from "./remembered";
import { t } from "../ui/language";

export function AccountPage() {
  const [holder, account] = [currentHolder.value, remembered.value];
  return (
    <SiteFrame title={t("Account")}>
      {holder && account && (
        <div key={holder.address}>
          <p class="identity">
            <Avatar address={holder.address} /> <code>{holder.address}</code>
          </p>
          <p>
            <a href={`/players/${holder.address}`}>{t("My ratings, items and games")}</a>
          </p>
          <Devices holder={holder} />
          {account.wallet === undefined && <Recovery site={holder.site} account={account} />}
        </div>
      )}
      <Settings />
      {holder?.site.isLocal && holder.site.network.testCoins && <Clock site={holder.site} />}
      {account && <ActionForm label={t("Sign out")} action={() => signOut(account)} />}
    </SiteFrame>
  );
}

async function signOut({ address, passkey, wallet }: Remembered): Promise<void> {
  if ((passkey ?? wallet) === undefined) {
    await showSheet(t("Sign out"), (done) => (
      <>
        <p>
          {t("This deletes your twelve words from this browser. Without your sheet, your coins are lost for good.")}
        </p>
        <button class="primary" onClick={done}>
          {t("I have my sheet")}
        </button>
      </>
    ));
  }
  await forgetGuest(address);
}

/** Lists the session keys of the account. */
function Devices({ holder }: HolderProps) {
  const { site, address } = holder;
  const read = () => Promise.all([accountsOf(site, address), ownKeyOf(site.network, address, store)]);
  const reading = useReading(`keys ${address}`, read, { topics: [address] });
  const [accounts, own] = reading.value ?? [];
  const keys = accounts?.flatMap(({ index, keys: slots }) =>
    slots.filter((key) => key.address !== ZeroAddress).map((key) => ({ ...key, account: index })),
  );
  return (
    <Section title={t("Devices and keys")}>
      <p class="muted">
        {t("Each key plays for you within its budget. Revoke the key of a device that you have lost.")}
      </p>
      <Age of={reading} source={t("Layer 2")} />
      {keys?.length === 0 && <p>{t("No device may play for you yet.")}</p>}
      <ul class="rows">
        {keys?.map(({ address: key, account, budget, asset, expiry }) => {
          const [amount, day] = [amountText(budget, unitOf(site, asset)), dayText(expiry)];
          const revoke = async (): Promise<string> => {
            await (await ledgerAccount(holder, account)).revokeKey(key);
            return t("The key is revoked");
          };
          return (
            <Row
              key={`${account} ${key}`}
              title={key === own ? t("This browser") : t("Another device")}
              detail={t("It may stake {amount} more, until {day}.", { amount, day })}
            >
              <ActionForm label={t("Revoke")} action={revoke} />
            </Row>
          );
        })}
      </ul>
    </Section>
  );
}

function Settings() {
  const [tongue, colours] = [useSignal(language()), useSignal(theme())];
  const themes = Object.entries({ "": t("As this device"), light: t("Light"), dark: t("Dark") });
  return (
    <Section title={t("Settings")}>
      <div class="pair">
        <div onChange={() => choose("language", tongue.value)}>
          <SelectField label={t("Language")} value={tongue} options={Object.entries(LANGUAGES)} />
        </div>
        <div onChange={() => choose("theme", colours.value)}>
          <SelectField label={t("Theme")} value={colours} options={themes} />
        </div>
      </div>
    </Section>
  );
}

function Clock({ site }: { readonly site: Site }) {
  const pass = (days: number) => async (): Promise<string> => {
    await passDays(site, days);
    await refreshNetwork();
    return t("{days} days have passed", { days });
  };
  const day = dayText(chainSeconds(requireNetwork()));
  return (
    <Section title={t("This machine’s chains")}>
      <p class="muted">{t("Here it is {day}. Time passes for everybody, and ends running games.", { day })}</p>
      <div class="row">
        <ActionForm label={t("Let 15 days pass")} action={pass(15)} />
        <ActionForm label={t("Let two years pass")} action={pass(730)} />
      </div>
    </Section>
  );
}
