import { MAX_INVITATIONS } from "../../../../protocol/api/invitations";
import { settingsOf, type TableSettings } from "../../../../protocol/api/lobby";
import { parseStored } from "../../ui/storedJson";

/** The terms on which a player has sent or accepted an invitation. A game's fee cannot change, so it is not among them. */
export interface ReviewedTerms {
  /** The invitation's ID. */
  readonly id: string;
  readonly settings: TableSettings;
  /** The ID of the item that the player brings, or "0" for none. */
  readonly item: string;
}

const keyOf = (account: string): string => `reviewed invitations ${account.toLowerCase()}`;
const allOf = (account: string): readonly ReviewedTerms[] => parseStored(localStorage.getItem(keyOf(account)) ?? "[]");

/** Stores the terms that an account has reviewed in this browser. */
export function keepReviewedTerms(account: string, terms: ReviewedTerms): void {
  const others = allOf(account).filter(({ id }) => id !== terms.id);
  localStorage.setItem(keyOf(account), JSON.stringify([...others, terms].slice(-2 * MAX_INVITATIONS)));
}

/** Returns the terms that an account has reviewed for an invitation, unless the site now reports other settings. */
export function reviewedTerms(account: string, id: string, settings: TableSettings): ReviewedTerms | undefined {
  const textOf = (each: TableSettings): string => JSON.stringify(settingsOf(each));
  return allOf(account).find((terms) => terms.id === id && textOf(terms.settings) === textOf(settings));
}
