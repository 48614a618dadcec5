import { checkDeposit, type DepositCheck } from "../../../sdk/layer2/checkDeposit";
import { t } from "../ui/language";
import { amountText } from "../ui/text";
import { UserFacingError } from "../ui/userFacingError";
import { vaultOf } from "./layer2";
import { Reverted } from "./reverted";
import type { Site, Token } from "./site";

/** Checks a deposit of a listed token against the guardian's stop and the token's deposit cap. */
export const checkTokenDeposit = (site: Site, token: Token, amount: bigint): Promise<DepositCheck> =>
  checkDeposit(vaultOf(site), { asset: token.asset as number, amount });

/** Explains why the vault accepts no more than `room` of a token. */
export function depositLimitText({ error, room }: DepositCheck, token: Token): string {
  if (error === "DepositsAreStopped") {
    return t("Deposits are stopped for now. You can still play and withdraw. Try again later.");
  }
  if (room === 0n) {
    return t("Layer 2 has reached its deposit cap for {symbol}. You can still play and withdraw. Try again later.", {
      symbol: token.symbol,
    });
  }
  return t("Layer 2 is close to its deposit cap. You can deposit up to {amount}.", { amount: amountText(room, token) });
}

/** Throws an explanation if the vault would reject a deposit of `amount`. Returns the largest amount that it accepts. */
export async function requireDepositRoom(site: Site, token: Token, amount: bigint): Promise<bigint> {
  const check = await checkTokenDeposit(site, token, amount);
  if (check.error !== undefined) throw new UserFacingError(check.error, depositLimitText(check, token));
  return check.room;
}

/** Throws the vault's error if it would reject a deposit of `amount` units of an item. */
export async function requireItemRoom(site: Site, item: bigint, amount: bigint): Promise<void> {
  const { error } = await checkDeposit(vaultOf(site), { item, amount });
  if (error !== undefined) throw new Reverted(error);
}
