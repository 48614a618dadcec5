import { getAddress } from "ethers";
import { t } from "../ui/language";
import type { Call } from "./chain";
import { transact, type ConnectedAccount } from "./transact";

/** Sends a `setApprovalForAll` call. ERC-1155 has no approval for a single item, so the review states its full scope. */
export async function approveItems(user: ConnectedAccount, label: string, call: Call): Promise<void> {
  const effect = t("This approval covers all your items, including future ones, and does not expire.");
  await transact(user, { label, call, terms: { effect, amount: t("All your items") } });
}

/** Describes the purchase of one item. It shows the seller's address, because anyone can copy a generated name. */
export const purchaseTerms = (name: string, seller: string): Record<"effect" | "arrives", string> => ({
  effect: t("You are buying from {address}.", { address: getAddress(seller) }),
  arrives: `1 × ${name}`,
});
