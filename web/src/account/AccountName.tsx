import { Identity } from "../ui/Identity";
import { accountText } from "./knownNames";

/**
 * Shows an account's avatar and its name, or its shortened address if it has no name. Use `accountText` for a plain
 * text version.
 */
export const AccountName = ({ address }: { readonly address: string }) => (
  <Identity address={address} name={accountText(address)} />
);
