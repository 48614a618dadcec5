import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { UserFacingError } from "../ui/userFacingError";
import { resolveAccount, type Account } from "../chain/receiver";
import type { Site } from "../chain/site";
import { explain } from "../chain/explain";
import { TextField } from "../ui/fields";
import { t } from "../ui/language";

/** Pause in typing after which a name is looked up. */
export const TYPING_MS = 400;

/** The state of a field for an address or a name. */
export interface TypedAccount {
  readonly text: Signal<string>;
  /** The account of the text, once it is known. */
  readonly account: Account | undefined;
  readonly problem: string | undefined;
  /** Resolves the text anew. Throws UserFacingError, also if a name has another holder than the field has shown. */
  resolve(): Promise<Account>;
}

/** @param whenEmpty The address that an empty field stands for. */
export function useTypedAccount(site: Site, whenEmpty = ""): TypedAccount {
  const text = useSignal("");
  const found = useSignal<{ readonly of?: string; readonly account?: Account; readonly problem?: string }>({});
  const current = (): string => text.value.trim() || whenEmpty;
  const of = current();
  const lookUp = async (): Promise<void> => {
    const outcome = await resolveAccount(site, of).then(
      (account) => ({ account }),
      async (error: unknown) => ({ problem: await explain(error) }),
    );
    if (of !== "" && of === current()) found.value = { of, ...outcome };
  };
  useEffect(() => {
    const timer = setTimeout(lookUp, of.startsWith("0x") ? 0 : TYPING_MS);
    return () => clearTimeout(timer);
  }, [of]);
  const resolve = async (): Promise<Account> => {
    const [typed, before] = [current(), found.value];
    const shown = before.of === typed ? before.account : undefined;
    const account = await resolveAccount(site, typed, shown).catch(async (error: UserFacingError) => {
      // The field shows the new holder before the form can be sent again.
      if (error.code === "NAME_MOVED") await lookUp();
      throw error;
    });
    found.value = { of: typed, account };
    return account;
  };
  const { account, problem } = found.value.of === of ? found.value : {};
  return { text, account, problem, resolve };
}

interface FieldProps {
  readonly label: string;
  readonly of: TypedAccount;
  readonly placeholder?: string;
}

/** A field for an address or a name, with the name's holder below it. */
export function AccountField({ label, of, placeholder = t("Name or 0x…") }: FieldProps) {
  const { text, account, problem } = of;
  // An address is wrong until its last digit, and its form says so when it is sent.
  const note = text.value.trim().startsWith("0x") ? undefined : (problem ?? (account?.name && account.address));
  return (
    <>
      <TextField label={label} value={text} placeholder={placeholder} />
      {note && (
        <small key={note} class="muted" aria-live="polite">
          {problem ?? <code translate={false}>{note}</code>}
        </small>
      )}
    </>
  );
}
