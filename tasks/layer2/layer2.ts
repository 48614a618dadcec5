import type { ConfigurableTaskDefinition } from "hardhat/types";
import type { RollupContracts } from "../../deploy/deploymentFile/deployedContracts";
import { L2Account, payable } from "../../sdk/layer2/l2Account";
import type { LeafNamed, L2Holder, SequencerApi } from "../../sdk/layer2/sequencerApi";
import { walletSigner, type L2Signer } from "../../sdk/layer2/l2Signer";
import { RecordedSequencer, type SubmittingCommand } from "../../sdk/records/recordedSequencer";
import { openCurrency, type Currency } from "../currency";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { parseDuration, parseId } from "../parseValues";
import { directSequencer, requireSequencerUrl, sequencerFetcher, type SequencerArgs } from "../sequencerClient";
import { withExplainedErrors, type Session } from "../session";
import { onLayer2 } from "./onLayer2";
import { runOf } from "../taskRun";
import { currentDryRun } from "../dryRun/dryRun";
import { PreviewSequencer } from "../dryRun/previewSequencer";
import { mentionUnfinished } from "../dryRun/unfinishedCommands";

/** Contracts and sequencer that a task on layer 2 works with. */
export interface Layer2 {
  readonly contracts: RollupContracts;
  readonly sequencer: RecordedSequencer;
}

/** An asset that is listed on layer 2. Its amounts are parsed and formatted with its token's decimals and symbol. */
export interface Asset extends Currency {
  readonly number: number;
  /** The name or address that was used to look up the asset. */
  readonly name: string;
}

/** Parameters of every task that signs for an account on layer 2. */
export interface AccountArgs extends SequencerArgs {
  readonly account?: string;
}

/** Parameters of every task that spends an account's balance on layer 2. */
export interface SpendingArgs extends AccountArgs {
  readonly asset: string;
}

/** An amount of an asset, and the balance that it comes from. */
export interface Spending {
  readonly account: L2Account;
  readonly asset: Asset;
  readonly amount: bigint;
  /** Leaf index of the balance to spend from. */
  readonly from: number;
}

/** Adds the parameter of {@link SequencerArgs} to a task. */
export function withSequencer(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition.addOptionalParam("sequencer", "URL of the sequencer (default: SEQUENCER_URL)");
}

export function withAsset(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition.addOptionalParam(
    "asset",
    "Asset to use: BNB, COS, the symbol of a bridgeable token (QSC), or a token address",
    "BNB",
  );
}

/** Adds the parameters of {@link SpendingArgs} to a task. */
export function withSpending(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return withAsset(withAccount(definition));
}

/** Adds the parameters of {@link AccountArgs} to a task. */
export function withAccount(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return withSequencer(definition).addOptionalParam(
    "account",
    "Index of the layer 2 account. Required if the sender has several accounts, or signs as a session key",
  );
}

export async function openRollup(session: Session): Promise<RollupContracts> {
  const { rollup } = await openDeployment(session);
  if (rollup === undefined) {
    throw new TaskError(
      `Cannot continue: layer 2 is on the home chain, not on ${session.network}. Set --network to the home chain.`,
    );
  }
  // The rollup's rules decide what a layer 2 transaction means, even if the task never calls the contract.
  runOf(session.hre).used.add((await rollup.rollup.getAddress()).toLowerCase());
  return rollup;
}

/** Connects to the rollup contracts and the sequencer. Throws if the sequencer serves a different rollup or chain. */
export async function openLayer2(session: Session, args: SequencerArgs): Promise<Layer2> {
  const { contracts } = await readLayer2(session, args);
  const rollup = (await contracts.rollup.getAddress()).toLowerCase();
  return { contracts, sequencer: recordedSequencer(session, requireSequencerUrl(args), rollup) };
}

/** Like {@link openLayer2}, for a task that sends nothing. Its requests to the sequencer are not recorded. */
export async function readLayer2(
  session: Session,
  args: SequencerArgs,
): Promise<{ readonly contracts: RollupContracts; readonly sequencer: SequencerApi }> {
  const contracts = await openRollup(session);
  const baseUrl = requireSequencerUrl(args);
  const sequencer = directSequencer(session.waitFor, baseUrl);
  const { chainId, rollup } = await onLayer2(() => sequencer.info());
  const own = (await contracts.rollup.getAddress()).toLowerCase();
  if (chainId !== session.chainId || rollup !== own) {
    throw new TaskError(
      `The sequencer at ${baseUrl} serves the rollup ${rollup} on chain ${chainId}, but this deployment uses ` +
        `${own} on chain ${session.chainId}. Check --sequencer and --network.`,
    );
  }
  return { contracts, sequencer };
}

/** Returns a client that makes each submission a step of the task's record, or only shows it in a dry run. */
function recordedSequencer(session: Session, baseUrl: string, rollup: string): RecordedSequencer {
  const run = runOf(session.hre);
  const fetcher = sequencerFetcher(session.waitFor);
  const command: SubmittingCommand = {
    record: session.record,
    rollup,
    layer1: { chain: session.provider },
    open: () => withExplainedErrors(session, () => session.sender()),
    takeConfirmed() {
      const { confirmed } = run;
      run.confirmed = undefined;
      return confirmed;
    },
    onDone: (what, hash) => run.mined.push({ what, hash }),
    say: session.say,
  };
  const dryRun = currentDryRun();
  if (dryRun === undefined) return new RecordedSequencer(baseUrl, fetcher, command);
  const from = async (): Promise<string> => {
    const { address } = await session.signer();
    await mentionUnfinished(dryRun, session, run.command, address);
    return address;
  };
  return new PreviewSequencer(baseUrl, fetcher, { ...command, dryRun, from });
}

/**
 * Resolves a layer 2 asset from `BNB`, `COS`, the symbol of a bridgeable token (QSC), or a token address. Throws if the
 * asset is not listed on layer 2.
 */
export async function openAsset(session: Session, { vault }: RollupContracts, name: string): Promise<Asset> {
  const token = await openCurrency(session, name);
  const count = await vault.assetCount();
  for (let number = 0; number < count; number++) {
    if ((await vault.tokenOf(number)) === token.address) return { ...token, number, name };
  }
  throw new TaskError(`--asset ${name}: this asset is not listed on layer 2.`);
}

/** Reads an asset by its number on layer 2, to parse and show its amounts. */
export async function assetOf(session: Session, { vault }: RollupContracts, number: number): Promise<Asset> {
  const name = await vault.tokenOf(number);
  return { ...(await openCurrency(session, name)), number, name };
}

/** Returns a signer that signs layer 2 transactions for this rollup with the task's account. */
async function signerOf(session: Session, { contracts, sequencer }: Layer2): Promise<L2Signer> {
  const venue = { chainId: session.chainId, rollup: await contracts.rollup.getAddress() };
  return sequencer.recording(await walletSigner(await session.signer(), venue));
}

/** Returns the layer 2 accounts that the task's signer owns, as selected by `SequencerApi.accountsOf`. */
export async function openAccounts(session: Session, layer2: Layer2): Promise<readonly L2Account[]> {
  const signer = await signerOf(session, layer2);
  return onLayer2(() => L2Account.of(layer2.sequencer, signer, signer.address));
}

/**
 * Selects the layer 2 account that a task acts for. If `--account` is given, that account is used. Otherwise, it is the
 * signer's only account with a balance in `asset`, or the signer's only account if no asset is given. If several
 * accounts match, this throws.
 *
 * An account of another owner is never selected automatically, because anyone can add the signer's address as a session
 * key of their account.
 */
export async function openAccount(
  session: Session,
  layer2: Layer2,
  asset: number | undefined,
  chosen: string | undefined,
): Promise<L2Account> {
  if (chosen !== undefined) return namedAccount(session, layer2, chosen);
  const accounts = await openAccounts(session, layer2);
  const [first] = accounts;
  if (first === undefined) {
    const { address } = await session.signer();
    throw new TaskError(`${address} has no account on layer 2. Create one by making a deposit with layer2:deposit.`);
  }
  const having: L2Account[] = [];
  for (const account of accounts) {
    if (asset === undefined || (await onLayer2(() => account.balance(asset))) !== undefined) having.push(account);
  }
  if (having.length > 1) {
    const some = having.map(({ index }) => index).join(", ");
    throw new TaskError(
      `The sender has several layer 2 accounts. Choose one with --account: ${some}. layer2:accounts shows ` +
        "their balances.",
    );
  }
  return having[0] ?? first;
}

/**
 * Opens the account given by `--account`, and checks that the signer is its owner or one of its session keys. It reads
 * the account's leaf directly, so it also finds an account that the sequencer's account list omits.
 */
async function namedAccount(session: Session, layer2: Layer2, chosen: string): Promise<L2Account> {
  const signer = await signerOf(session, layer2);
  const address = signer.address.toLowerCase();
  const index = parseLeaf("account", chosen);
  const leaf = await onLayer2(() => layer2.sequencer.leaf(index));
  if (leaf?.kind !== "Account" || (leaf.owner !== address && !leaf.keys.some((key) => key.address === address))) {
    throw new TaskError(
      `--account ${chosen}: ${signer.address} is neither the owner nor a session key of this account.`,
    );
  }
  return new L2Account(layer2.sequencer, index, signer);
}

/**
 * Parses a CLI parameter as a number of seconds, and returns the Unix time that far ahead of layer 1's current time.
 */
export async function timeAfter(session: Session, key: string, seconds: string): Promise<bigint> {
  return (await session.time()) + parseDuration(key, seconds);
}

/** Returns the account's balance leaf in an asset. Throws if there is none, or if it holds less than `amount`. */
export async function openBalance(account: L2Account, asset: Asset, amount: bigint): Promise<LeafNamed<"Balance">> {
  const balance = await onLayer2(() => account.balance(asset.number));
  if (balance === undefined) {
    throw new TaskError(
      `Account ${account.index} has no ${asset.name} balance on layer 2. Create one with layer2:deposit.`,
    );
  }
  if (balance.amount < amount) {
    throw new TaskError(
      `Insufficient balance: account ${account.index} has ${asset.show(balance.amount)} on layer 2, but ` +
        `needs ${asset.show(amount)}.`,
    );
  }
  return balance;
}

/**
 * Resolves the asset, amount, account and balance that a task spends from. Throws if the balance is less than the
 * amount.
 */
export async function openSpending(
  session: Session,
  layer2: Layer2,
  args: SpendingArgs,
  text: string,
): Promise<Spending> {
  const asset = await openAsset(session, layer2.contracts, args.asset);
  const amount = parsePayment(asset, text);
  const account = await openAccount(session, layer2, asset.number, args.account);
  const { index: from } = await openBalance(account, asset, amount);
  return { account, asset, amount, from };
}

/** Parses a wager or a price. Throws if it has more significant digits than a layer 2 transaction can encode. */
export function parsePayable(asset: Asset, key: string, text: string): bigint {
  const amount = asset.parse(key, text);
  if (payable(amount) === amount) return amount;
  throw new TaskError(
    `--${key} ${text}: too many digits for a ${key} on layer 2. Use a rounded amount, such as ` +
      `${asset.show(payable(amount))}.`,
  );
}

/** Parses `--amount`, and throws if it is zero. */
export function parsePayment(asset: Asset, text: string): bigint {
  const amount = asset.parse("amount", text);
  if (amount === 0n) throw new TaskError(`--amount ${text}: the amount must be greater than 0.`);
  return amount;
}

export function balancesIn(accounts: readonly L2Holder[], asset: number): readonly LeafNamed<"Balance">[] {
  return accounts.flatMap(({ balances }) => balances).filter((balance) => balance.asset === asset);
}

export function parseLeaf(key: string, value: string): number {
  const leaf = parseId(key, value);
  if (leaf === 0n || leaf >= 1n << 32n) {
    throw new TaskError(`--${key} ${value}: a leaf index must be between 1 and 2^32 - 1.`);
  }
  return Number(leaf);
}
