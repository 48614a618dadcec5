import { Identity } from "../ui/Identity";
import { accountText } from "./knownNames";

/** An account: its picture, and its name or else its short address. `accountText` gives the same for a sentence. */
export const AccountName = ({ address }: { readonly address: string }) => (
  <Identity address={address} name={accountText(address)} />
);
