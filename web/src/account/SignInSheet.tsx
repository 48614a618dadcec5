import { useSignal, useSignalEffect } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { wordsOfEntropy } from "../../../sdk/keys/recoveryWords";
import { currentSite } from "../chain/currentSite";
import { UserFacingError } from "../ui/userFacingError";
import { requireNetwork } from "../chain/networkState";
import { TextArea, TextField } from "../ui/fields";
import { showSheet } from "../ui/Sheet";
import { ActionForm, Failure, useAction } from "../chain/useAction";
import { restoreByWords, signInByPasskey, signInByWords } from "./owner";
import { askPasskey, createPasskey, hasPasskeys } from "./passkey";
import { remember, remembered, type Remembered } from "./remembered";
import { WalletPicker } from "./wallets/WalletPicker";
import { WordList } from "./WordList";
import { t } from "../ui/language";
import { cleanText } from "../../../protocol/input/text";

type Step = "question" | "known words" | "new words";

/**
 * Returns the signed-in account, opening the sign-in sheet first if there is none. It never creates an account unless
 * the user chooses to. Rejects with `CANCELLED` if the user closes the sheet.
 */
export async function signIn(): Promise<Remembered> {
  if (remembered.value === undefined) await showSheet(t("Sign in"), (done) => <SignIn done={done} />);
  return remembered.value as Remembered;
}

function SignIn({ done }: { readonly done: () => void }) {
  const step = useSignal<Step>("question");
  // Close the sheet once an account is signed in, even if that happened in another tab.
  useSignalEffect(() => void (remembered.value && done()));
  if (step.value === "question") {
    return (
      <Question
        go={(next) => {
          step.value = next;
        }}
      />
    );
  }
  return step.value === "known words" ? <KnownWords /> : <NewWords />;
}

const passkeyDomain = (): string => requireNetwork().passkeyDomain ?? location.hostname;

/** Creates a passkey and signs in with it. Returns false if this device has no passkeys that can hold an account. */
export async function createPasskeyAccount(): Promise<boolean> {
  const secret = hasPasskeys() ? await createPasskey(passkeyDomain()) : undefined;
  if (secret !== undefined) await signInByPasskey(secret);
  return secret !== undefined;
}

function Question({ go }: { readonly go: (step: Step) => void }) {
  const { isBusy, problem, run } = useAction();
  const site = currentSite.value;
  const find = async (): Promise<void> => {
    const secret = await askPasskey(passkeyDomain());
    if (secret === undefined) {
      throw new UserFacingError(
        "NO_SECRET",
        t("That passkey cannot unlock an account on this device. Use your recovery phrase instead."),
      );
    }
    await signInByPasskey(secret);
  };
  const create = async (): Promise<void> => void ((await createPasskeyAccount()) || go("new words"));
  return (
    <div class="stack" aria-busy={isBusy}>
      <p>{t("Already have an account? Sign in from any device.")}</p>
      {hasPasskeys() && <button onClick={() => run(find)}>{t("Use my passkey")}</button>}
      <button onClick={() => go("known words")}>{t("Use my recovery phrase")}</button>
      <button class="primary" onClick={() => run(create)}>
        {t("Create account")}
      </button>
      {hasPasskeys() && (
        <p class="muted">{t("Your device will prompt you twice: to create a passkey, then to test it.")}</p>
      )}
      <Failure problem={problem} />
      {problem !== undefined && (
        <button class="plain" onClick={() => go("new words")}>
          {t("Continue without a passkey")}
        </button>
      )}
      {site && <p>{t("Or connect a wallet:")}</p>}
      {site && <WalletPicker site={site} use={({ address }, wallet) => remember({ address, wallet })} />}
    </div>
  );
}

function KnownWords() {
  const words = useSignal("");
  return (
    <ActionForm look="primary" label={t("Restore account")} action={() => restoreByWords(cleanText(words.value))}>
      <TextArea label={t("Your recovery phrase")} value={words} />
    </ActionForm>
  );
}

/**
 * Creates an account from a new recovery phrase, without a passkey. The address is not derived until the user has
 * confirmed their paper backup by entering two of the words.
 */
export function NewWords({ afterwards }: { readonly afterwards?: () => void }) {
  const words = useMemo(() => wordsOfEntropy(crypto.getRandomValues(new Uint8Array(16))), []);
  const [first, second] = useMemo(() => [0, 6].map((half) => half + Math.floor(6 * Math.random())), []) as [
    number,
    number,
  ];
  const isWritten = useSignal(false);
  const one = useSignal("");
  const other = useSignal("");
  const finish = async (): Promise<void> => {
    const list = words.split(" ");
    const typed = [one, other].map(({ value }) => cleanText(value).toLowerCase());
    if (typed[0] !== list[first] || typed[1] !== list[second]) {
      throw new UserFacingError(
        "RECOVERY_PHRASE_MISMATCH",
        t("Those words do not match. View the recovery phrase again and check your copy."),
      );
    }
    await signInByWords(words);
    afterwards?.();
  };
  if (!isWritten.value) {
    return (
      <div class="stack">
        <p>
          {t(
            "This is your recovery phrase. Write down the 12 words and keep them secret. Anyone who has them can take your funds.",
          )}
        </p>
        <p>
          {t(
            "This browser may delete its copy of your recovery phrase, as Safari does after seven days without a visit. Only your written copy restores your funds.",
          )}
        </p>
        <WordList words={words} />
        <button
          class="primary"
          onClick={() => {
            isWritten.value = true;
          }}
        >
          {t("I wrote it down")}
        </button>
      </div>
    );
  }
  return (
    <ActionForm look="primary" label={t("Finish")} action={finish}>
      <TextField label={t("Word #{first}", { first: first + 1 })} value={one} />
      <TextField label={t("Word #{second}", { second: second + 1 })} value={other} />
      <p>
        <button
          type="button"
          class="plain"
          onClick={() => {
            isWritten.value = false;
          }}
        >
          {t("View the phrase again")}
        </button>
      </p>
    </ActionForm>
  );
}
