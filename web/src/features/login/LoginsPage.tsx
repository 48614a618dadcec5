import { signal } from "@preact/signals";
import type { AccountLogins, Greeting, LogEntry, Proof } from "../../../../protocol/api/identity";
import { Devices, GameName } from "../../account/Devices";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Row, Section } from "../../ui/parts";
import { momentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { PROVIDER_NAMES, askIdentity, prove, visitProvider } from "./identity";

/** Number of login history entries shown on the page. The exported file contains all of them. */
const LISTED = 20;

type Shown = AccountLogins & { readonly proof: Proof };

/** The identity service's latest response, together with the signed proof that authorized the request. */
export const shown = signal<Shown | undefined>(undefined);

/** Page that lists an account's game logins, linked Google and Apple accounts, and device keys. */
export const LoginsPage = () => <AccountFrame title={t("Logins")} back="/account" Content={Logins} />;

/**
 * Sends an account change to the identity service and stores the updated state. If the signed proof has expired, the
 * stored state is cleared so that the page prompts for a new signature.
 */
async function change(proof: Proof, asked: object = {}): Promise<void> {
  try {
    shown.value = { ...(await askIdentity<AccountLogins>("account", { proof, ...asked })), proof };
  } catch (error) {
    if ((error as { readonly code?: string }).code === "BAD_PROOF") shown.value = undefined;
    throw error;
  }
}

function Logins({ user }: AccountProps) {
  const known = shown.value?.proof.address === user.address ? shown.value : undefined;
  const show = async (): Promise<void> => change((await prove(user)).proof);
  return (
    <>
      {known === undefined ? (
        <ActionForm look="primary" label={t("Show my logins")} action={show}>
          <p>
            {t(
              "Sign a message to prove that you own this account. Only you can view and change your logins and linked accounts.",
            )}
          </p>
        </ActionForm>
      ) : (
        <>
          <Live {...known} />
          <Bindings {...known} />
        </>
      )}
      <Devices user={user} />
      {known && <History {...known} />}
    </>
  );
}

const Live = ({ logins, proof }: Shown) => (
  <Section title={t("Active game logins")}>
    <p class="muted">{t("A login identifies you to a game for one hour. It cannot move funds.")}</p>
    {logins.length === 0 && <p>{t("You are not logged in to any games.")}</p>}
    <ul class="rows">
      {logins.map(({ id, game, at }) => (
        <Row key={id} title={<GameName id={game} />} detail={momentText(at)}>
          <ActionForm label={t("Log out")} action={() => change(proof, { end: id })} />
        </Row>
      ))}
    </ul>
  </Section>
);

function Bindings({ bindings, proof }: Shown) {
  const offered = useCachedQuery("providers", () => askIdentity<Greeting>("challenge", {})).value?.providers ?? [];
  const providers = [...new Set([...offered, ...bindings])];
  if (providers.length === 0) return null;
  // Send an empty change first, to detect an expired signature before redirecting to the provider.
  const bind = (provider: (typeof providers)[number]) => change(proof).then(() => visitProvider({ provider, proof }));
  return (
    <Section title={t("Linked accounts")}>
      <p class="muted">
        {t("A linked account can log you in to games. It cannot sign transactions or recover a lost key.")}
      </p>
      <ul class="rows">
        {providers.map((provider) => (
          <Row
            key={provider}
            title={PROVIDER_NAMES[provider]}
            detail={bindings.includes(provider) ? t("Linked") : t("Not linked")}
          >
            {bindings.includes(provider) ? (
              <ActionForm label={t("Unlink")} action={() => change(proof, { unbind: provider })} />
            ) : (
              <ActionForm label={t("Link account")} action={() => bind(provider)} />
            )}
          </Row>
        ))}
      </ul>
    </Section>
  );
}

function History({ log }: Shown) {
  const file = `data:application/json,${encodeURIComponent(JSON.stringify(log, null, 2))}`;
  return (
    <Section title={t("Last 90 days")}>
      <ul class="rows">
        {log.slice(0, LISTED).map((entry, at) => (
          <Row key={at} title={sentenceOf(entry)} detail={momentText(entry.at)} />
        ))}
      </ul>
      <a href={file} download="logins.json">
        {t("Export full history")}
      </a>
    </Section>
  );
}

function sentenceOf({ event, game = 0, origin = "", provider: name }: LogEntry): string {
  const provider = name && PROVIDER_NAMES[name];
  if (event === "ended") return t("Logged out of game {game}", { game });
  if (provider === undefined) return t("Logged in to {origin} with your key", { origin });
  if (event === "login") return t("Logged in to {origin} with {provider}", { origin, provider });
  return event === "bound" ? t("{provider} linked", { provider }) : t("{provider} unlinked", { provider });
}
