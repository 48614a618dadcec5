import { network, readyNetwork } from "../chain/networkState";
import { t } from "../ui/language";
import { LANGUAGES, choose, language } from "../ui/settings";

/** The footer of every page. The operator's terms and contact appear only if the site has configured them. */
export function Footer() {
  const { links = {}, isTestnet } = readyNetwork() ?? {};
  const others = Object.entries(LANGUAGES).filter(([tag]) => tag !== language());
  const pages = [
    ["/help", t("Help")],
    ["/apps", t("All apps")],
    [links.developerGuide ?? "/help#build", t("Build a game")],
    [links.source ?? "/help#source", t("Source code")],
    [links.terms, t("Terms")],
    [links.contact, t("Contact")],
    ["/explorer", t("Explorer")],
    ["/explorer/roles", t("Risks")],
    ["/explorer/operations", t("Status")],
    ["/account", t("Settings")],
  ];
  return (
    <footer>
      <span>
        {network.value?.name} {isTestnet && t("(testnet: funds have no value)")}
      </span>
      {pages.map(
        ([href, name]) =>
          href && (
            <a key={name} href={href}>
              {name}
            </a>
          ),
      )}
      {others.map(([tag, name]) => (
        <button key={tag} class="plain" lang={tag} onClick={() => choose("language", tag)}>
          {name}
        </button>
      ))}
    </footer>
  );
}
