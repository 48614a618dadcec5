import { ZeroAddress } from "ethers";
import { requireDepositRoom } from "../../chain/depositRoom";
import { Journal } from "../../chain/journal";
import {
  accountsOf,
  balancesIn,
  requireDepositor,
  requireKey,
  rollupOf,
  sendOnLayer2,
  vaultOf,
} from "../../chain/layer2";
import { Reverted } from "../../chain/reverted";
import { nativeTokenOf, type Site, type Token } from "../../chain/site";
import { balanceOf, spend } from "../../chain/spend";
import { requireBalance, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { amountText, amountTextUp, durationText, exactText } from "../../ui/text";

const challengeText = ({ network }: Site): string => durationText(BigInt(network.challengeSeconds));

/**
 * Deposits funds to layer 2. Only the native token may be deposited for an owner other than the connected account.
 * @param fee The maximum fee, as it was shown to the user.
 * @throws `RollupNotLaunched` if the rollup has not launched yet.
 * @throws `DepositsAreStopped` or `DepositCapExceeded` if the vault is stopped or full. Nothing has been signed then.
 */
export async function deposit(
  user: ConnectedAccount,
  token: Token,
  amount: bigint,
  fee: bigint,
  to = user.address,
): Promise<void> {
  const { site, address } = user;
  // Check for the launch before querying the sequencer, which may not be running yet, and before approving a token.
  const head = await rollupOf(site).read("head");
  if (head.number === 0n && head.queueLength === 0n) throw new Reverted("RollupNotLaunched");
  await requireDepositRoom(site, token, amount);
  const asset = token.asset as number;
  const [accounts, held] = await Promise.all([accountsOf(site, to), balanceOf(token, address), requireKey(site, to)]);
  // Offering a withdrawal to cover a deposit would only move the same funds back and forth.
  requireBalance(held, amount, token, site.home.name);
  if (to === address) await requireDepositor(user);
  const [first] = accounts;
  const label = t("Deposit {what}", { what: amountText(amount, token) });
  const open = async (account: number): Promise<number> => {
    const opening = { label: t("Open a {symbol} balance", { symbol: token.symbol }), account };
    return (await sendOnLayer2(user, opening, (client) => client.openBalance(asset))).leaves[0] as number;
  };
  // A deposit that does not specify an existing balance would open a second account.
  const balance =
    balancesIn(accounts, asset)[0]?.index ?? (first === undefined || to !== address ? 0 : await open(first.index));
  const value = fee + (token.address === ZeroAddress ? amount : 0n);
  const call = vaultOf(site).call("deposit", [asset, amount, to, balance], value);
  const terms = {
    arrives: t("{amount} in your game balance", { amount: exactText(amount, token) }),
    to,
    when: t("In about a minute. Withdrawing later can take up to {site}.", { site: challengeText(site) }),
    fee: t("up to {amount}", { amount: amountTextUp(fee, nativeTokenOf(site.home)) }),
  };
  const entry = await spend(user, { token, amount, call, terms, label });
  // Add it to the receiver's journal too, so that the receiver's page shows the deposit as pending.
  if (to !== address) new Journal(user.store, site.network.id, to).put(entry);
}
