import { ZeroAddress, type TransactionReceipt } from "ethers";
import { STUDIO_REVENUE } from "../../protocol/abi/studioRevenue";
import { ROLLUP_VAULT } from "../../protocol/abi/rollupVault";
import type { Collection, Page } from "../../protocol/api/indexerApi";
import { equipmentId } from "../../protocol/game/assetId";
import { TOTAL_BPS } from "../../protocol/game/gameCall";
import { encodeTransaction } from "../../protocol/layer2/transactions/transactions";
import { ContractClient } from "../chain/contractClient";
import { SdkError } from "../errors";
import { exitBytes } from "../layer2/exit";
import { L2Account } from "../layer2/l2Account";
import { walletSigner } from "../layer2/l2Signer";
import type { Layer2 } from "../layer2/layer2";
import { ASSET } from "../layer2/rollupClient";
import { ask } from "../site/server";
import { poll, type Studio } from "./studio";

/** Limits how long a faulty site can keep the command reading. */
const MAX_PAGES = 1_000;
/** Names the step in the record. */
const FORWARD = "Forward the royalties";

/** A studio's money in one place, and the step that moves it on. Amounts are the studio's own share, in wei. */
export interface Income {
  /**
   * - `layer2`: no withdrawal has been started.
   * - `waiting`: the withdrawal is in its challenge period.
   * - `available`: it can be paid out on layer 1.
   */
  readonly stage: "layer2" | "waiting" | "available";
  readonly sales?: bigint;
  /** The share of the rake and of the marketplace's fees. */
  readonly fees?: bigint;
  readonly royalties?: bigint;
  /** The asset's number on layer 2, unless it is the native token. Such income is reported but not withdrawn. */
  readonly asset?: number;
  /** Takes the next step toward the address `to`, and resolves to the payment that this step has made, if any. */
  advance(to: string): Promise<Payment | void>;
}

/** Money that has reached its final recipient. */
interface Payment {
  readonly to: string;
  readonly wei: bigint;
}

/** Finds the proceeds of the shop, which are the studio key's balances on layer 2 and its unpaid withdrawals. */
export async function findSales({ wallet }: Studio, layer2: Layer2): Promise<Income[]> {
  const { sequencer, contracts, venue } = layer2;
  const found: Income[] = [];
  for (const { index, balances } of await sequencer.accountsOf(wallet.address)) {
    const account = new L2Account(sequencer, index, await walletSigner(wallet, venue));
    for (const balance of balances) {
      const advance = async (to: string) => void (await account.withdraw(balance, balance.amount, to));
      found.push({ stage: "layer2", asset: balance.asset, sales: balance.amount, advance });
    }
  }
  for (const exit of await layer2.unpaid(wallet.address)) {
    const proof = await finalProof(layer2, exit.index);
    const payment = { to: exit.receiver, wei: exit.amount };
    const advance = async () => proof && (await contracts.claimExit(wallet, proof)) && payment;
    const stage = proof?.leaf === exitBytes(exit) ? "available" : "waiting";
    found.push({ stage, asset: exit.asset, sales: exit.amount, advance });
  }
  return found;
}

/**
 * Finds the rake, marketplace fees and royalties of one version of a game that have not been credited to the studio.
 * @param minWei Smaller withdrawals cost no requests and are left out, because anyone can create any number of them.
 */
export async function findFees(studio: Studio, layer2: Layer2, gameId: number, minWei: bigint): Promise<Income[]> {
  const { wallet, provider, registry, assets, contracts } = studio;
  const { sequencer } = layer2;
  const { developer, developerBps } = await registry.read("gameOf", [gameId]);
  const [, postingBps] = await new ContractClient(contracts.RollupVault, ROLLUP_VAULT, provider).read(
    "postingRepayment",
    [],
  );
  const shareOf = (fees: bigint, deductedBps = postingBps): bigint =>
    developer === wallet.address ? ((fees - (fees * deductedBps) / TOTAL_BPS) * developerBps) / TOTAL_BPS : 0n;
  const ownRoyalties = async (item: bigint, amount: bigint): Promise<bigint> =>
    amount > 0n && (await assets.read("royaltyInfo", [item, 0]))[0] === wallet.address ? amount : 0n;

  const found: Income[] = [];
  for (const leaf of await earningLeaves(studio, layer2, gameId)) {
    const royalties = leaf.kind === "Market" ? await ownRoyalties(leaf.id, leaf.royalties) : 0n;
    const advance = async (): Promise<void> => {
      const [result] = await sequencer.submit([encodeTransaction({ kind: "CollectFees", leaf: leaf.index })]);
      if (result === undefined || !("status" in result)) throw new SdkError("L2_REJECTED", { context: { ...result } });
    };
    found.push({ stage: "layer2", asset: leaf.asset, fees: shareOf(leaf.fees), royalties, advance });
  }
  const collections = await collectionsOf(studio, gameId);
  const worthwhile = collections.filter(({ fees, royalties }) => shareOf(BigInt(fees)) + BigInt(royalties) >= minWei);
  if (worthwhile.length < collections.length) {
    studio.say(
      `Withdrawals that are worth less than their gas, and are left out: ${collections.length - worthwhile.length}`,
    );
  }
  for (const { index, asset, item = 0, ...amounts } of worthwhile) {
    if (await layer2.contracts.isClaimed(index)) continue;
    const proof = await finalProof(layer2, index);
    const royalties = await ownRoyalties(BigInt(item), BigInt(amounts.royalties));
    const advance = async (to: string): Promise<Payment> => {
      if (proof !== undefined) await wallet.keep(() => layer2.contracts.claimFees(wallet, proof));
      return forwardRoyalties(studio, to);
    };
    const stage = proof === undefined ? "waiting" : "available";
    found.push({ stage, asset, fees: shareOf(BigInt(amounts.fees)), royalties, advance });
  }
  for (const [address, view] of [
    [contracts.GameEngine, "rakeDue"],
    [contracts.Marketplace, "feesOf"],
  ] as const) {
    const venue = new ContractClient(address, STUDIO_REVENUE, provider);
    const advance = async () => void (await venue.write(wallet, "creditRevenue", [gameId, ZeroAddress]));
    found.push({ stage: "available", fees: shareOf(await venue.read(view, [gameId, ZeroAddress]), 0n), advance });
  }
  return found;
}

/** Finds the royalties that an interrupted run has claimed, and has not forwarded yet. */
export async function findClaimed(studio: Studio): Promise<Income> {
  const royalties = await claimedRoyalties(studio);
  if (royalties === 0n) await (await studio.wallet.sender()).release();
  return { stage: "available", royalties, advance: (to) => forwardRoyalties(studio, to) };
}

/** Forwards claimed royalties, which the vault pays to the studio's own account. */
async function forwardRoyalties(studio: Studio, to: string): Promise<Payment> {
  const { wallet } = studio;
  const value = await claimedRoyalties(studio);
  if (value > 0n && to !== wallet.address) await wallet.keep(() => wallet.sendCall(FORWARD, { to, value }));
  await (await wallet.sender()).release();
  return { to, wei: value };
}

/** Returns the royalties of the recorded claims since the last forwarding, in wei. */
async function claimedRoyalties({ wallet }: Studio): Promise<bigint> {
  const { kept } = await wallet.sender();
  const claims = kept.slice(kept.findLastIndex(({ what }) => what === FORWARD) + 1);
  return claims.reduce((sum, { receipt }) => sum + paidTo(wallet.address, receipt), 0n);
}

function paidTo(owner: string, { logs }: TransactionReceipt): bigint {
  return logs.reduce((sum, log) => {
    const event = ROLLUP_VAULT.parseLog(log);
    const isOwn = event?.name === "ExitClaimed" && event.args.owner === owner;
    return isOwn && Number(event.args.asset) === ASSET.BNB ? sum + event.args.amount : sum;
  }, 0n);
}

/** Finds what the layer 1 contracts have credited to the studio's key, from all of its games. */
export function findCredits({ wallet, provider, contracts }: Studio): Promise<Income[]> {
  const holders = { fees: contracts.RevenueSplitter, royalties: contracts.Marketplace, sales: contracts.RollupVault };
  return Promise.all(
    Object.entries(holders).map(async ([kind, address]): Promise<Income> => {
      const contract = new ContractClient(address, STUDIO_REVENUE, provider);
      const wei = await contract.read("owed", [wallet.address, ZeroAddress]);
      const advance = async (to: string) =>
        (await contract.write(wallet, "withdraw", [ZeroAddress, to])) && { to, wei };
      return { stage: "available", [kind]: wei, advance };
    }),
  );
}

/** Returns the proof of a leaf once its batch is final. It waits while the sequencer is busy or limits the request rate. */
async function finalProof({ sequencer }: Layer2, index: number) {
  const isTemporary = ({ context }: SdkError): boolean => context.status === 503 || context.status === 429;
  const [proof] = await poll("a proof from the sequencer", () =>
    sequencer.proof(index, "final").then(
      (found) => [found],
      (error: SdkError) => (isTemporary(error) ? undefined : Promise.reject(error)),
    ),
  );
  return proof;
}

/** Returns the leaves in which a game's rake accumulates, and those of the markets for the items of its shop. */
async function earningLeaves({ assets }: Studio, { sequencer }: Layer2, gameId: number) {
  const markets = [];
  for (let number = Number(await assets.read("itemCount", [gameId])); number > 0; number--) {
    markets.push(...(await sequencer.marketsOf(equipmentId(gameId, number))));
  }
  return [...(await sequencer.games()).filter((leaf) => leaf.gameId === BigInt(gameId)), ...markets];
}

async function collectionsOf({ server }: Studio, gameId: number): Promise<Collection[]> {
  const found: Collection[] = [];
  let before: string | undefined = "";
  for (let pages = 0; before !== undefined && pages < MAX_PAGES; pages++) {
    const page: Page<Collection> = await ask(server, `/api/games/${gameId}/collections?limit=100${before}`);
    found.push(...page.rows);
    before = page.next && `&before=${page.next}`;
  }
  return found;
}
