import { t } from "../ui/language";
import { UserFacingError, type UserFacingErrorCode, type Sentences } from "../ui/userFacingError";

/** Sentences for the errors that holders meet; the catalogue's remedies are for a command line. */
const SENTENCES: Sentences = {
  WrongFee: t(
    "The fee has changed since it was shown. Your tokens have not moved: look at the new fee, and send again.",
  ),
  WrongDepositPayment: t("The fee has risen above the one that was shown. Look at the new fee, and send again."),
  RollupNotLaunched: t("Layer 2 has not started yet, and takes no deposits before its first batch. Nothing was sent."),
  ERC7943InsufficientUnfrozenBalance: t("The token’s issuer has frozen this much of your balance. Ask the issuer."),
  EnforcedPause: t("The token’s issuer has paused it."),
  InboundLimitExceeded: t("That is more than may cross now. Send less, or wait: the limit refills steadily."),
  ItemLimitExceeded: t("This item’s limit is used up for now. Your items are safe: try again later."),
  ExchangeAmountOutOfRange: t("That is more than one transfer can carry. Send it in parts."),
  LanePaused: t("Messages between these chains are paused. Try again when they are resumed."),
  PokeFirst: t("Many positions have just ended. Update the pool first."),
  PoolClosed: t("This validator takes no more COS. Choose another one."),
  ParcelTaken: t("Somebody has claimed this parcel. Choose a free one."),
  NoNeighbour: t("A parcel must share a side with a claimed one. Choose one at the town’s edge."),
  NotParcelHolder: t("Only its holder builds on a parcel, and not while it is on layer 2."),
  NotForSale: t("Its maker has ended the sale."),
  PriceAboveLimit: t("The price has risen since it was shown. Look at the new price, and buy again."),
  ItemCapExceeded: t("All pieces are sold."),
  NameTaken: t("Somebody has this name. Choose another."),
  NothingPledged: t("Hosts keep files for those who have pledged COS. Pledge some first."),
  ComplaintNotOpen: t("This complaint has been closed."),
  ComplaintTooYoung: t("It is too early: see the complaint’s dates."),
  ComplaintTooOld: t("The time for a ruling is over."),
};

/** A call that a contract refuses. */
export class Reverted extends UserFacingError {
  override readonly isExplained: boolean;

  /** @param name Undefined if no known ABI has the error. */
  constructor(name: UserFacingErrorCode | undefined) {
    const sentence = name && SENTENCES[name];
    super(
      name ?? "REVERTED",
      sentence ?? (name ? t("The contract refuses this ({name}).", { name }) : t("The contract refuses this.")),
    );
    this.isExplained = sentence !== undefined;
  }
}

/** Returns a contract's refusal, and throws all else: an endpoint's failure must never count as an answer. */
export function asReverted(error: unknown): Reverted {
  if (error instanceof Reverted) return error;
  throw error;
}
