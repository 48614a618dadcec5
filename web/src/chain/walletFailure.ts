import { UserFacingError, type UserFacingErrorCode } from "../ui/userFacingError";
import { t } from "../ui/language";
import { shorten } from "../../../protocol/shorten";

const DECLINED = ["DECLINED", t("You rejected the request in your wallet. Nothing was sent.")] as const;
export const LOCKED = ["WALLET_LOCKED", t("Your wallet is locked. Unlock it and try again.")] as const;
const UNSUPPORTED = ["UNSUPPORTED", t("Your wallet does not support this action.")] as const;
const BUSY = ["WALLET_BUSY", t("Your wallet already has a pending request. Open it to continue.")] as const;

/**
 * Maps the error codes of EIP-1193, EIP-1474, WalletConnect (5000) and ethers to a user-facing code and
 * message.
 */
const BY_CODE: ReadonlyMap<string, readonly [UserFacingErrorCode, string]> = new Map<
  string,
  readonly [UserFacingErrorCode, string]
>([
  ["4001", DECLINED],
  ["5000", DECLINED],
  ["ACTION_REJECTED", DECLINED],
  ["4100", LOCKED],
  ["4200", UNSUPPORTED],
  ["-32601", UNSUPPORTED],
]);

/**
 * Matches error messages that mean that the user declined. A message must mention the user or contain Ledger's status
 * code 0x6985, because a node can also report "rejected" and still broadcast the transaction.
 */
const REJECTION =
  /user (has )?(reject|den[iy]|declin|cancel|disapprov)|(rejected|denied|declined|cancell?ed) by (the )?user|\b0x6985\b|用户(取消|拒绝)/i;
const DEPTH = 4;
const MAX_MESSAGE_LENGTH = 160;

interface Layer {
  readonly code?: unknown;
  readonly message?: unknown;
}

/** Lists an error and those that it wraps, the innermost first. */
function layersOf(error: unknown, depth = 0): readonly Layer[] {
  if (typeof error === "string") return [{ message: error }];
  if (typeof error !== "object" || error === null || depth > DEPTH) return [];
  const { data, originalError, error: inner, cause } = error as Readonly<Record<string, unknown>>;
  const wrapped = [data, originalError, inner, cause].filter((each) => typeof each === "object");
  return [...wrapped.flatMap((each) => layersOf(each, depth + 1)), error];
}

/**
 * Converts anything that a wallet throws to a `UserFacingError`. An unrecognized error becomes `WALLET_FAILED`, which
 * quotes the wallet's message and means that the outcome of the request is unknown.
 */
export function walletFailure(cause: unknown): UserFacingError {
  if (cause instanceof UserFacingError) return cause;
  const layers = layersOf(cause);
  const texts = layers.flatMap(({ message }) => (typeof message === "string" && message !== "" ? [message] : []));
  const known =
    layers.map(({ code }) => BY_CODE.get(String(code))).find(Boolean) ??
    (texts.some((text) => REJECTION.test(text)) ? DECLINED : undefined) ??
    (texts.some((text) => /already (pending|processing)/i.test(text)) ? BUSY : undefined);
  if (known !== undefined) return new UserFacingError(...known, { cause });
  const words = texts[0] && shorten(texts[0], MAX_MESSAGE_LENGTH);
  const sentence =
    words === undefined
      ? t("Your wallet failed or disconnected. Check its activity before you try again.")
      : t("Your wallet returned an error: “{words}” Check its activity before you try again.", { words });
  return new UserFacingError("WALLET_FAILED", sentence, { cause });
}
