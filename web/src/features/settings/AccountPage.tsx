import { useSignal } from "@preact/signals";
import { passDays } from "../../chain/localNetwork";
import type { Site } from "../../chain/site";
import { knownName, playerName } from "../../account/knownNames";
import { refreshNetwork, requireNetwork } from "../../chain/networkState";
import { chainSeconds } from "../../../../sdk/site/server";
import { LANGUAGES, choose, language, theme } from "../../ui/settings";
import { SelectField } from "../../ui/fields";
import { Avatar } from "../../ui/Identity";
import { Section } from "../../ui/parts";
import { showSheet } from "../../ui/Sheet";
import { dayText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { Devices } from "../../account/Devices";
import { connectedAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { forgetPlayer } from "../../account/player";
import { Recovery } from "./Recovery";
import { remembered, type Remembered } from "../../account/remembered";
import { plural, t } from "../../ui/language";
import { currentNameService } from "../../chain/deployedApps";

export function AccountPage() {
  const user = connectedAccount.value;
  const account = remembered.value;
  const names = currentNameService();
  return (
    <SiteFrame title={t("Account")}>
      {user && account && (
        <div key={user.address}>
          <p>{t("You play as {name}.", { name: playerName(user.address) })}</p>
          <p class="identity">
            <Avatar address={user.address} /> <code>{user.address}</code>
          </p>
          <p>
            <a href={`/players/${user.address}`}>{t("My ratings, items and games")}</a>
          </p>
          <p>
            <a href="/account/logins">{t("My game logins and linked accounts")}</a>
          </p>
          {names && (
            <p>
              <a href={names.href}>{knownName(user.address) ?? t("Get a name")}</a>
            </p>
          )}
          <p>
            <a href="/friends">{t("My friends and messages")}</a>
          </p>
          <Devices user={user} />
          {account.wallet === undefined && <Recovery site={user.site} account={account} />}
        </div>
      )}
      <Settings />
      {user?.site.isLocal && user.site.network.isTestnet && <Clock site={user.site} />}
      {account && <ActionForm label={t("Sign out")} action={() => signOut(account)} />}
    </SiteFrame>
  );
}

async function signOut({ address, passkey, wallet }: Remembered): Promise<void> {
  if ((passkey ?? wallet) === undefined) {
    await showSheet(t("Sign out"), (done) => (
      <>
        <p>
          {t(
            "Signing out deletes your recovery phrase from this browser. Without a backup, you will lose your funds permanently.",
          )}
        </p>
        <button class="primary" onClick={done}>
          {t("I have a backup")}
        </button>
      </>
    ));
  }
  await forgetPlayer(address);
}

function Settings() {
  const tongue = useSignal(language());
  const colours = useSignal(theme());
  const themes = Object.entries({ "": t("System"), light: t("Light"), dark: t("Dark") });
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
    return plural(days, "{count} day has passed", "{count} days have passed");
  };
  const day = dayText(chainSeconds(requireNetwork()));
  return (
    <Section title={t("Local test chains")}>
      <p class="muted">
        {t("The date on these chains is {day}. Skipping ahead affects all users and ends any running games.", { day })}
      </p>
      <div class="row">
        <ActionForm label={t("Skip 15 days")} action={pass(15)} />
        <ActionForm label={t("Skip 2 years")} action={pass(730)} />
      </div>
    </Section>
  );
}
