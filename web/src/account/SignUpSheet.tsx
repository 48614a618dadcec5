import { useSignal } from "@preact/signals";
import type { ServerError } from "../../../sdk/site/server";
import { currentSite } from "../chain/currentSite";
import { currentNameService, formatName } from "../chain/deployedApps";
import { SOON_MS, useCachedQuery } from "../chain/queries";
import type { Site } from "../chain/site";
import { Failure, useAction } from "../chain/useAction";
import type { FreeNames } from "../chain/webApps";
import { TextField } from "../ui/fields";
import { t } from "../ui/language";
import { showSheet } from "../ui/Sheet";
import type { UserFacingError } from "../ui/userFacingError";
import { requireAccount } from "./connectedAccount";
import { noteName } from "./knownNames";
import { hasPasskeys } from "./passkey";
import { remembered } from "./remembered";
import { NewWords, createPasskeyAccount, signIn } from "./SignInSheet";

interface NameOffer {
  readonly site: Site;
  readonly names: FreeNames;
  readonly domain: string;
}

/** The site's free names. It is `unavailable` while its sponsor does not respond, and `none` if it gives out none. */
type Offering = NameOffer | "unavailable" | "none";

async function readOffering(): Promise<Offering> {
  const site = currentSite.value;
  const names = await currentNameService()?.loadFreeNames();
  if (site === undefined || names === undefined) return "none";
  return names.domainOf(site).then(
    (domain) => (domain ? { site, names, domain } : "none"),
    ({ code }: ServerError) => (code === "NOT_FOUND" ? "none" : "unavailable"),
  );
}

/** Says how a typed label will appear, or why it cannot be a name. */
function previewOf({ names, domain }: NameOffer, label: string): string {
  if (label === "") return t("You can also choose a name later.");
  try {
    return t("Others will see you as {name}.", { name: formatName(names.nameOf(label, domain)) });
  } catch (error) {
    return (error as UserFacingError).message;
  }
}

/**
 * Opens one sheet that asks a new player for a name and a passkey. The name is optional, and is not asked for on a site
 * without free names. Rejects with `CANCELLED` if the player closes the sheet, which may be after the account was
 * created.
 * @param signal If it has aborted by the time the sheet is ready, the sheet is not shown.
 */
export async function signUp(signal?: AbortSignal): Promise<void> {
  const offering = await readOffering();
  if (signal?.aborted || remembered.value || document.querySelector("dialog[open]")) return;
  let hasAccount = false;
  await showSheet(t("Create your player"), (done) => (
    <SignUp
      first={offering}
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
  readonly first: Offering;
  done(): void;
  toSignIn(): void;
}

function SignUp({ first, done, toSignIn }: SignUpProps) {
  const read = async (): Promise<Offering> => (first === "unavailable" ? readOffering() : first);
  const everyMs = (found?: Offering): number | undefined => (found === "unavailable" ? SOON_MS : undefined);
  const latest = useCachedQuery("name offering", read, { everyMs }).value;
  const offering = first === "unavailable" ? (latest ?? first) : first;
  const offer = typeof offering === "string" ? undefined : offering;
  const isWaiting = useSignal(false);
  const typed = useSignal("");
  const needsPhrase = useSignal(false);
  const { isBusy, problem, run } = useAction();
  const isCreated = remembered.value !== undefined;
  const submit = async (): Promise<void> => {
    // Check the name first, so that a typo does not cost a passkey prompt.
    const label = typed.value.trim();
    const name = label === "" ? undefined : offer?.names.nameOf(label, offer.domain);
    if (name !== undefined) await offer?.names.requireFree(offer.site, name);
    needsPhrase.value = remembered.value === undefined && !(await createPasskeyAccount());
    if (needsPhrase.value) return;
    if (name !== undefined) {
      const user = await requireAccount();
      const wait = (): void => {
        isWaiting.value = true;
      };
      await offer?.names.claim(user, name, wait);
      noteName(user.address, name);
    }
    // A new player stays here while the name has to wait, until they continue without one.
    if (isCreated || offering !== "unavailable") done();
  };
  if (needsPhrase.value && !isCreated) return <NewWords afterwards={() => run(submit)} />;
  const create = hasPasskeys() ? t("Save with a passkey") : t("Create account");
  const finish = offer ? t("Save name") : t("Continue without a name");
  const preview = offer && previewOf(offer, typed.value.trim());
  const label = isCreated ? finish : create;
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
          <small key={typed.value}>{preview !== problem && preview}</small>
        </div>
      )}
      {(offering === "unavailable" || (isBusy && isWaiting.value)) && (
        <p role="status">
          {t("Free names are unavailable right now. Retrying automatically.")}{" "}
          {t("If you leave this page, choose your name later on the Names page.")}
        </p>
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
