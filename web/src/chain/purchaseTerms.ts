import { getAddress } from "ethers";
import { t } from "../ui/language";
import type { Review } from "../ui/review";

/** Describes the purchase of one item. It shows the seller's address, because anyone can copy a generated name. */
export const purchaseTerms = (name: string, seller: string): Pick<Review, "effect" | "arrives"> => ({
  effect: t("You are buying from {address}.", { address: getAddress(seller) }),
  arrives: `1 × ${name}`,
});
