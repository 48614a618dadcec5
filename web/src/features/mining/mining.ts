import { ZeroAddress } from "ethers";
import type { Returned } from "../../../../protocol/contractAbi";
import type { KnownErrorName } from "../../../../protocol/abi/all";
import { CONSUMPTION_MINING, type ConsumptionMiningAbi } from "../../../../protocol/abi/consumptionMining";
import { QSC } from "../../../../protocol/abi/qsc";
import { Contract, type Call } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { Reverted, asReverted } from "../../chain/reverted";
import type { Site, Token } from "../../chain/site";
import { spend } from "../../chain/spend";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { exactText } from "../../ui/text";

type Settled = Returned<ConsumptionMiningAbi, "settle">;
type Campaign = Settled["campaign"];

/**
 * The payment reward campaign of a listed token, and one account's position in it. See `IConsumptionMining` for the
 * fields.
 */
export interface Mining {
  readonly token: Token;
  readonly campaign: Campaign;
  readonly account: Settled["account"];
}

export const miningOn = ({ home }: Site) =>
  new Contract(home, home.optional?.ConsumptionMining ?? ZeroAddress, CONSUMPTION_MINING, [QSC]);

/**
 * Reads the reward campaigns of the tokens that the site lists. The app never shows a campaign, or pays a commission,
 * for any other token.
 */
export async function readMinings(site: Site, user = ZeroAddress): Promise<readonly Mining[]> {
  const read = async (token: Token): Promise<Mining[]> => {
    try {
      const { campaign, account } = await miningOn(site).read("settle", [token.address, user]);
      return [{ token, campaign, account }];
    } catch (error) {
      if (asReverted(error).code === "UnknownCampaign") return [];
      throw error;
    }
  };
  const tokens = site.tokensOn(site.home).filter(({ address }) => ![ZeroAddress, site.cos.address].includes(address));
  return (await Promise.all(tokens.map(read))).flat();
}

/**
 * Returns the reward that `own` points earn today, assuming that no further payments are made.
 * @param added Points that are not yet included in the campaign's total.
 */
export function maxMined({ points, ceiling, dailyIssue, unmined }: Campaign, own: bigint, added = 0n): bigint {
  const all = points + added;
  const issue = [(all * ceiling) / 10n ** 18n, dailyIssue, unmined].reduce((a, b) => (a < b ? a : b));
  return all === 0n ? 0n : (own * issue) / all;
}

const isRejection = (error: unknown, code: KnownErrorName): error is Reverted =>
  error instanceof Reverted && error.code === code;

export async function lock(user: ConnectedAccount, token: Token, amount: bigint): Promise<string> {
  const label = t("Lock {amount}", { amount: exactText(amount, token) });
  const call = miningOn(user.site).call("lock", [token.address, amount]);
  const effect = t(
    "You earn a share of the commission. You can unlock at any time, unless the token’s issuer stops transfers.",
  );
  await spend(user, { label, call, token, amount, terms: { effect } });
  return label;
}

/**
 * Claims reward tokens or withdraws locked tokens. If the token charges a transfer fee, the transaction review warns
 * about it.
 */
async function takeOut(
  user: ConnectedAccount,
  label: string,
  arrives: string,
  callOf: (acceptsFee: boolean) => Call,
): Promise<string> {
  try {
    await transact(user, { label, call: callOf(false), terms: { arrives } }).catch((error: unknown) => {
      if (!isRejection(error, "TokenTookFee")) throw error;
      const warning = t("This token now charges a transfer fee set by its issuer, so you will receive less.");
      return transact(user, { label, call: callOf(true), terms: { amount: arrives, warning } });
    });
  } catch (error) {
    if (!isRejection(error, "TokenTookFee") && !isRejection(error, "ERC7943InsufficientUnfrozenBalance")) throw error;
    throw new UserFacingError(
      error.code,
      t(
        "A freeze or fee set by the token’s issuer blocks this transfer. The tokens are still yours. Contact the issuer.",
      ),
    );
  }
  return label;
}

export function claim(user: ConnectedAccount, { token, account }: Mining): Promise<string> {
  const amount = exactText(account.mined, token);
  return takeOut(user, t("Claim {amount}", { amount }), amount, (acceptsFee) =>
    miningOn(user.site).call("claim", [token.address, acceptsFee]),
  );
}

export function unlock(user: ConnectedAccount, { token, account }: Mining): Promise<string> {
  const amount = exactText(account.locked, token);
  return takeOut(user, t("Unlock {amount}", { amount }), amount, (acceptsFee) =>
    miningOn(user.site).call("unlock", [token.address, account.locked, acceptsFee]),
  );
}

export async function collect(user: ConnectedAccount, { token, account }: Mining): Promise<string> {
  const label = t("Collect commission");
  const arrives = exactText(account.earned, user.site.cos);
  await transact(user, { label, call: miningOn(user.site).call("collect", [token.address]), terms: { arrives } });
  return label;
}
