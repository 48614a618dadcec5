import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { UserFacingError } from "../ui/userFacingError";
import { resolveAccount, type Account } from "../chain/receiver";
import type { Site } from "../chain/site";
import { explain } from "../chain/explain";
import { TextField } from "../ui/fields";
import { t } from "../ui/language";
import { looksLikeAddress } from "../ui/typedAddress";

/** How long the user must pause typing before a name is looked up. */
export const TYPING_MS = 400;

/** The state of an input field that accepts an address or a name. */
export interface TypedAccount {
  readonly text: Signal<string>;
  /** The account that the entered text resolves to, or undefined until it has been resolved. */
  readonly account: Account | undefined;
  readonly problem: string | undefined;
  /** True if an empty field stands for the user's own address. */
  readonly hasDefault: boolean;
  /**
   * Resolves the entered text again.
   * @throws UserFacingError if it cannot be resolved, or if the name now belongs to a different address than the field
   * has shown.
   */
  resolve(): Promise<Account>;
}

/**
 * Manages the state of an `AccountField`, and resolves the entered address or name as the user types.
 * @param own The user's own address, which is used when the field is empty.
 */
export function useTypedAccount(site: Site, own = ""): TypedAccount {
  const text = useSignal("");
  const found = useSignal<{ readonly of?: string; readonly account?: Account; readonly problem?: string }>({});
  const current = (): string => text.value.trim() || own;
  const of = current();
  const lookUp = async (): Promise<void> => {
    const outcome = await resolveAccount(site, of, undefined, own).then(
      (account) => ({ account }),
      async (error: unknown) => ({ problem: await explain(error) }),
    );
    if (of !== "" && of === current()) found.value = { of, ...outcome };
  };
  useEffect(() => {
    const timer = setTimeout(lookUp, looksLikeAddress(of) ? 0 : TYPING_MS);
    return () => clearTimeout(timer);
  }, [of]);
  const resolve = async (): Promise<Account> => {
    const typed = current();
    const before = found.value;
    const shown = before.of === typed ? before.account : undefined;
    const account = await resolveAccount(site, typed, shown, own).catch(async (error: UserFacingError) => {
      // Show the name's new address in the field before the form can be submitted again.
      if (error.code === "NAME_MOVED") await lookUp();
      throw error;
    });
    found.value = { of: typed, account };
    return account;
  };
  const { account, problem } = found.value.of === of ? found.value : {};
  return { text, account, problem, resolve, hasDefault: own !== "" };
}

interface FieldProps {
  readonly label: string;
  readonly of: TypedAccount;
  readonly placeholder?: string;
}

/** An input field for an address or a name. For a name, it shows the resolved address below the field. */
export function AccountField({ label, of, placeholder = t("Name or 0x…") }: FieldProps) {
  const { text, account, problem } = of;
  // A partly typed address is always invalid, so address errors are shown only when the form is submitted.
  const note = looksLikeAddress(text.value) ? undefined : (problem ?? (account?.name && account.address));
  return (
    <>
      <TextField label={label} value={text} placeholder={placeholder} />
      {of.hasDefault && <small class="muted">{t("If you leave this empty, your own address is used.")}</small>}
      {note && (
        <small key={note} class="muted" aria-live="polite">
          {problem ?? <code translate={false}>{note}</code>}
        </small>
      )}
    </>
  );
}
