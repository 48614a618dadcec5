import { useSignal } from "@preact/signals";
import { currentSite } from "../chain/currentSite";
import { currentNameService, formatName } from "../chain/deployedApps";
import { Failure, useAction } from "../chain/useAction";
import { TextField } from "../ui/fields";
import { t } from "../ui/language";
import { showSheet } from "../ui/Sheet";
import { requireAccount } from "./connectedAccount";
import { noteName } from "./knownNames";
import { hasPasskeys } from "./passkey";
import { remembered } from "./remembered";
import { NewWords, createPasskeyAccount, signIn } from "./SignInSheet";

type NameOffer = Awaited<ReturnType<typeof nameOffer>>;

/** Returns the site's free names, or undefined if it gives out none or its sponsor is unavailable. */
async function nameOffer() {
  const site = currentSite.value;
  const names = await currentNameService()?.loadFreeNames();
  const domain = site && (await names?.domainOf(site).catch(() => undefined));
  return site && names && domain ? { site, names, domain } : undefined;
}

/**
 * Opens one sheet that asks a new player for a name and a passkey. The name is optional, and is not asked for on a site
 * without free names. Rejects with `CANCELLED` if the player closes the sheet, which may be after the account was
 * created.
 * @param signal If it has aborted by the time the sheet is ready, the sheet is not shown.
 */
export async function signUp(signal?: AbortSignal): Promise<void> {
  const offer = await nameOffer();
  if (signal?.aborted || remembered.value || document.querySelector("dialog[open]")) return;
  let hasAccount = false;
  await showSheet(t("Create your player"), (done) => (
    <SignUp
      offer={offer}
      done={done}
      toSignIn={() => {
        hasAccount = true;
        done();
      }}
    />
  ));
  if (hasAccount) await signIn();
}

interface SignUpProps {
  readonly offer: NameOffer;
  done(): void;
  toSignIn(): void;
}

function SignUp({ offer, done, toSignIn }: SignUpProps) {
  const typed = useSignal("");
  const needsPhrase = useSignal(false);
  const { isBusy, problem, run } = useAction();
  const isCreated = remembered.value !== undefined;
  const submit = async (): Promise<void> => {
    // Check the name first, so that a typo does not cost a passkey prompt.
    const label = typed.value.trim();
    const name = label === "" ? undefined : await offer?.names.available(offer.site, label, offer.domain);
    needsPhrase.value = remembered.value === undefined && !(await createPasskeyAccount());
    if (needsPhrase.value) return;
    if (name !== undefined) {
      const user = await requireAccount();
      await offer?.names.claim(user, name);
      noteName(user.address, name);
    }
    done();
  };
  if (needsPhrase.value && !isCreated) return <NewWords afterwards={() => run(submit)} />;
  const create = hasPasskeys() ? t("Save with a passkey") : t("Create account");
  const label = isCreated ? t("Save name") : create;
  return (
    <form
      class="stack sign-up"
      onSubmit={(event) => {
        event.preventDefault();
        run(submit);
      }}
    >
      <p key={isCreated}>
        {isCreated
          ? t("Your account is ready.")
          : t("Play real opponents, get a rating and earn items. It is free, and needs no email or password.")}
      </p>
      {offer && (
        <div>
          <TextField label={t("Player name")} value={typed} placeholder={t("a to z, digits and hyphens")} />
          <small key={typed.value}>
            {typed.value.trim() === ""
              ? t("You can also choose a name later.")
              : t("Others will see you as {name}.", {
                  name: formatName(`${typed.value.trim().toLowerCase()}.${offer.domain}.cos`),
                })}
          </small>
        </div>
      )}
      <button class="primary" aria-disabled={isBusy} aria-busy={isBusy}>
        <span key={label}>{label}</span>
      </button>
      <Failure problem={problem} />
      {!isCreated && hasPasskeys() && (
        <small>{t("Your device will prompt you twice: to create a passkey, then to test it.")}</small>
      )}
      {!isCreated && (
        <button type="button" class="plain" onClick={toSignIn}>
          {t("Sign in another way")}
        </button>
      )}
    </form>
  );
}
