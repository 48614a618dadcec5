import { useSignal, useSignalEffect } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { wordsOfEntropy } from "../../../sdk/keys/recoveryWords";
import { currentSite } from "../chain/currentSite";
import { UserFacingError } from "../ui/userFacingError";
import { requireNetwork } from "../chain/networkState";
import { TextArea, TextField } from "../ui/fields";
import { showSheet } from "../ui/Sheet";
import { ActionForm, Failure, useAction } from "../chain/useAction";
import { signInByPasskey, signInByWords } from "./owner";
import { askPasskey, createPasskey, hasPasskeys } from "./passkey";
import { remember, remembered, type Remembered } from "./remembered";
import { WalletPicker } from "./wallets/WalletPicker";
import { WordList } from "./WordList";
import { t } from "../ui/language";

type Step = "question" | "known words" | "new words";

/** Returns the account, and asks a visitor to sign in first. Nothing is created unasked. Rejects with `CANCELLED`. */
export async function signIn(): Promise<Remembered> {
  if (remembered.value === undefined) await showSheet(t("Sign in"), (done) => <SignIn done={done} />);
  return remembered.value as Remembered;
}

function SignIn({ done }: { readonly done: () => void }) {
  const step = useSignal<Step>("question");
  // Also if another tab signs in.
  useSignalEffect(() => void (remembered.value && done()));
  if (step.value === "question") return <Question go={(next) => (step.value = next)} />;
  return step.value === "known words" ? <KnownWords /> : <NewWords />;
}

const passkeyDomain = (): string => requireNetwork().passkeyDomain ?? location.hostname;

function Question({ go }: { readonly go: (step: Step) => void }) {
  const { isBusy, problem, run } = useAction();
  const site = currentSite.value;
  const find = async (): Promise<void> => {
    const secret = await askPasskey(passkeyDomain());
    if (secret === undefined)
      throw new UserFacingError("NO_SECRET", t("That passkey gives no key on this device. Use your twelve words."));
    await signInByPasskey(secret);
  };
  const create = async (): Promise<void> => {
    const secret = hasPasskeys() ? await createPasskey(passkeyDomain()) : undefined;
    return secret === undefined ? go("new words") : signInByPasskey(secret);
  };
  return (
    <div class="stack" aria-busy={isBusy}>
      <p>{t("Have you been here before, also on another device? Then your coins are waiting.")}</p>
      {hasPasskeys() && <button onClick={() => run(find)}>{t("Use my passkey")}</button>}
      {/* Words are never typed on a page with a board. The sheet stays open over the next page. */}
      <a
        class="button"
        role="button"
        href={document.querySelector("iframe") ? "/account" : location.href}
        onClick={() => go("known words")}
      >
        {t("Use my twelve words")}
      </a>
      <button class="primary" onClick={() => run(create)}>
        {t("I am new here")}
      </button>
      {hasPasskeys() && (
        <p class="muted">{t("Your device asks twice: to make a passkey, and to see that it works.")}</p>
      )}
      <Failure problem={problem} />
      {problem !== undefined && (
        <button class="plain" onClick={() => go("new words")}>
          {t("Begin without a passkey")}
        </button>
      )}
      {site && <p>{t("Or with a wallet:")}</p>}
      {site && <WalletPicker site={site} use={({ address }, wallet) => remember({ address, wallet })} />}
    </div>
  );
}

function KnownWords() {
  const words = useSignal("");
  return (
    <ActionForm look="primary" label={t("Find my coins")} action={() => signInByWords(words.value)}>
      <TextArea label={t("Your twelve words")} value={words} />
    </ActionForm>
  );
}

/** Makes a key without a passkey. It has no address until two of its words were typed back from paper. */
function NewWords() {
  const words = useMemo(() => wordsOfEntropy(crypto.getRandomValues(new Uint8Array(16))), []);
  const [first, second] = useMemo(() => [0, 6].map((half) => half + Math.floor(6 * Math.random())), []) as [
    number,
    number,
  ];
  const [isWritten, one, other] = [useSignal(false), useSignal(""), useSignal("")];
  const finish = async (): Promise<void> => {
    const [list, typed] = [words.split(" "), [one, other].map(({ value }) => value.trim().toLowerCase())];
    if (typed[0] !== list[first] || typed[1] !== list[second])
      throw new UserFacingError(
        "RECOVERY_PHRASE_MISMATCH",
        t("These are other words. See all twelve again, and correct your sheet."),
      );
    await signInByWords(words);
  };
  if (!isWritten.value) {
    return (
      <div class="stack">
        <p>
          {t(
            "Without a passkey, these twelve words are your key. Write them on paper: whoever has them has your coins.",
          )}
        </p>
        <WordList words={words} />
        <button class="primary" onClick={() => (isWritten.value = true)}>
          {t("I have written them down")}
        </button>
      </div>
    );
  }
  return (
    <ActionForm look="primary" label={t("Finish")} action={finish}>
      <TextField label={t("Word {first} on your sheet", { first: first + 1 })} value={one} />
      <TextField label={t("Word {second} on your sheet", { second: second + 1 })} value={other} />
      <p>
        <button type="button" class="plain" onClick={() => (isWritten.value = false)}>
          {t("See the words again")}
        </button>
      </p>
    </ActionForm>
  );
}
