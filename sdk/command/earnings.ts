import { formatEther, isCallException } from "ethers";
import type { GameStats } from "../../protocol/api/indexerApi";
import type { OnchainConfig } from "../../protocol/api/onchainConfig";
import { hasReverted } from "../chain/awaitReceipt";
import { SdkError } from "../errors";
import { guestsAt } from "../layer2/checkedSigner";
import { Layer2 } from "../layer2/layer2";
import { ask, nativeSymbolOf } from "../site/server";
import { CommandError } from "./commandError";
import { findClaimed, findCredits, findFees, findSales, type Income } from "./income";
import { requireDeveloper, requireIndexed } from "./published";
import { walletErrorOf, type Studio } from "./studio";
import { announceWait } from "../announceWait";
import { contractName } from "../receivers/contractName";
import { checkReceiver } from "../receivers/requireReceiver";
import { siteContracts } from "../receivers/siteContracts";

const KINDS = [
  ["sales", "Shop sales"],
  ["fees", "Rake and fees"],
  ["royalties", "Royalties"],
] as const;
const STAGES = { layer2: "On layer 2", waiting: "Being withdrawn", available: "Available" } as const;
/** Roughly the gas of one payout. Anyone can split a game's fees into withdrawals that are worth less than that. */
const PAYOUT_GAS = 300_000n;

const REFUSALS: readonly SdkError["code"][] = ["CHAIN_REVERTED", "CHAIN_UNFUNDED", "L2_REJECTED", "TERMS_CHANGED"];

const totalOf = ({ sales = 0n, fees = 0n, royalties = 0n }: Income): bigint => sales + fees + royalties;

/**
 * Prints the statistics and the unpaid income of a game and all its versions. If `to` is given, it then moves each
 * amount one step toward that address. It can be interrupted and repeated at any time.
 */
export async function earnings(studio: Studio, gameId: number, to?: string): Promise<void> {
  const { server, network, provider, say } = studio;
  await requireDeveloper(studio, gameId);
  const layer2 = await Layer2.connect(network.rollup, server.origin, provider, fetch);
  if (to !== undefined) await checkPayee(studio, layer2, to);
  const versions = await requireIndexed(server, gameId);
  const symbol = nativeSymbolOf(network);
  const { players, tables, itemsSold, salesWei } = await ask<GameStats>(server, `/api/games/${gameId}/stats`);
  say(`Game IDs: ${versions.join(", ")}\nPlayers: ${players}\nFinished tables: ${tables}`);
  say(`Items sold: ${itemsSold} for ${formatEther(salesWei)} ${symbol}, including resales\n`);

  const minWei = PAYOUT_GAS * ((await provider.getFeeData()).gasPrice ?? 0n);
  const search = async (): Promise<Income[]> => {
    const all = to === undefined ? [] : [await findClaimed(studio)];
    all.push(...(await findSales(studio, layer2)));
    for (const id of versions) all.push(...(await findFees(studio, layer2, id, minWei)));
    return all;
  };
  const found = await announceWait("the site to list your income", search(), say);
  const incomes = found.filter(({ asset }) => !asset);
  say(formatIncome(`Unpaid ${symbol}`, [...incomes, ...(await findCredits(studio))]));
  if (found.some((income) => income.asset && totalOf(income) > 0n)) {
    const guide = "node_modules/cos-gamenet/docs/guides/games/items.md";
    say(`You also have income in another token. This command withdraws only ${symbol}. See ${guide}.`);
  }
  if (to === undefined) return say("To withdraw, run this command with --to <address>.");

  await payOut(incomes, () => findCredits(studio), { to, symbol, say, minWei });
}

/** Throws `NOT_A_RECEIVER` if the address would lose the earnings. */
async function checkPayee({ network, provider, wallet }: Studio, { sequencer }: Layer2, to: string): Promise<void> {
  if (to === wallet.address) return;
  const onchain = network.onchain as OnchainConfig;
  const tokens = onchain.tokens.flatMap((token) => token.contracts);
  const contracts = siteContracts({ ...onchain, tokens }, network.rollup);
  const isGuest = guestsAt(sequencer);
  await checkReceiver(to, { contracts, payment: "native", chain: provider, nameOf: contractName, isGuest });
}

function formatIncome(title: string, incomes: readonly Income[]): string {
  const rows = KINDS.map(([kind, label]) => [
    label,
    ...Object.keys(STAGES).map((stage) =>
      formatEther(incomes.reduce((sum, income) => sum + ((income.stage === stage && income[kind]) || 0n), 0n)),
    ),
  ]);
  const format = (row: readonly string[]): string =>
    row
      .map((cell) => cell.padEnd(16))
      .join("  ")
      .trimEnd();
  return `${[[title, ...Object.values(STAGES)], ...rows].map(format).join("\n")}\n`;
}

/** Returns true if a step has had no effect, for a reason that need not apply to the other steps. */
function isRefusal(error: Error): boolean {
  if (error instanceof SdkError) return REFUSALS.includes(error.code);
  return error instanceof CommandError || isCallException(error) || hasReverted(error.cause);
}

interface Run extends Pick<Studio, "say"> {
  readonly to: string;
  readonly symbol: string;
  /** The amount below which a payout would cost more than it brings. */
  readonly minWei: bigint;
}

/**
 * Takes the next step for each income, and then for each credit. It ends by printing the total that it has paid.
 * @param readCredits Reads the credits. It is called last, because the other steps add to them.
 * @throws `CommandError` at the end if a step was refused, which does not stop the others. An outage stops them.
 */
export async function payOut(
  incomes: readonly Income[],
  readCredits: () => Promise<readonly Income[]>,
  { to, symbol, minWei, say }: Run,
): Promise<void> {
  const show = (wei: bigint): string => `${formatEther(wei)} ${symbol}`;
  const failures: string[] = [];
  let paidWei = 0n;
  const advance = async (income: Income): Promise<void> => {
    const wei = totalOf(income);
    const amount = show(wei);
    if (wei === 0n) return;
    if (wei < minWei) return say(`Skipped ${amount}, which is worth less than the gas to pay it out.`);
    if (income.stage === "waiting") return say(`${amount} is still in its challenge period.`);
    try {
      const payment = await income.advance(to);
      if (income.stage === "layer2") say(`Started to withdraw ${amount}. Run this again after the challenge period.`);
      if (!payment?.wei) return;
      paidWei += payment.wei;
      say(`Paid ${show(payment.wei)} to ${payment.to}.`);
    } catch (error) {
      const reason = walletErrorOf(error) as Error;
      if (!isRefusal(reason)) throw reason;
      failures.push(`Could not withdraw ${amount}: ${reason.message}`);
    }
  };
  for (const income of incomes) await advance(income);
  for (const credit of await readCredits()) await advance(credit);
  say(`Total paid: ${show(paidWei)}`);
  if (failures.length > 0) throw new CommandError(`${failures.join("\n")}\nNothing is lost. Run the command again.`);
}
