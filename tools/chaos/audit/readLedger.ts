import { getBytes, hexlify, keccak256 } from "ethers";
import { decodeLeaf, encodeLeaf, type Leaf } from "../../../protocol/layer2/ledger/leaves";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { RESULT } from "../../../protocol/layer2/transition/result";
import { MIN_MOVE_SECONDS } from "../../../protocol/layer2/transition/seats";
import { TransactionDigests, readPosted, withoutPrefixes } from "../../../protocol/layer2/transactions/transactions";
import { WireReader } from "../../../protocol/layer2/wireFormat";
import { createLedgerCrypto } from "../../../relayer/layer2/signatures/ledgerCrypto";
import { MemoryJournal } from "../../../relayer/layer2/replica/journal";
import { Replica, type PostedBatch } from "../../../relayer/layer2/replica/replica";
import { calldataBatch, decodePosting, firstBatch } from "../../../relayer/layer2/contract/rollupCalls";
import { ticTacToe } from "../../../sdk/games/ticTacToe";
import { RulesBookExecutor } from "../../../sdk/rules/rulesExecutor";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import { RuleBook } from "../../../sdk/rules/ruleBook";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { LocalNetwork } from "../../../devnet/network";
import type { LedgerFacts } from "./ledger";

/**
 * Re-executes layer 2 from the data posted on layer 1, and collects the data needed to compare the result with the
 * sequencer's state and the vault's balances.
 */
export async function readLedger(
  { home, sequencerUrl }: LocalNetwork,
  acknowledged: readonly string[],
  forger: string,
  tables: ReadonlySet<number>,
): Promise<LedgerFacts> {
  const { rollup: contracts, deploymentFile } = home.deployment;
  if (contracts === undefined || sequencerUrl === undefined) throw new Error("the local network has no layer 2");
  const { rollup, vault } = contracts;
  const { provider } = home;
  const crypto = await createLedgerCrypto();
  const logs = await rollup.queryFilter(rollup.filters.BatchPosted(), deploymentFile.contracts.Rollup?.block ?? 0);
  const entries = (await rollup.queryFilter(rollup.filters.L1QueueEntryAdded())).map(({ args }) =>
    getBytes(args.entry),
  );
  const [beginning] = logs;
  const block = beginning && (await provider.getBlock(beginning.blockNumber));
  if (beginning === undefined || block === null || block === undefined) {
    throw new Error("cannot audit layer 2, because the rollup's first log or the block that contains it was not found");
  }
  const first = firstBatch({ number: BigInt(block.number), timestamp: BigInt(block.timestamp) });
  const digests = new TransactionDigests(crypto, getBytes(await rollup.domainSeparator()));
  const rules = new RulesBookExecutor(new RuleBook(provider));
  const ledger = new Ledger(crypto);
  const replica = new Replica(
    { ledger, crypto, digests, rules },
    new MemoryJournal({ batch: first, hash: beginning.args.batchHash }),
  );

  const batches: LedgerFacts["batches"][number][] = [];
  const duels = new Map<bigint, LedgerFacts["duels"][number]>();
  const canonical: string[] = [];
  const { number: latest, queueLength } = await rollup.head();
  for (let number = 1n; number <= latest; number++) {
    const hash = await rollup.batchHashOf(number);
    const log = logs.find(({ args }) => args.batchHash === hash);
    if (log === undefined) throw new Error(`cannot find the log that posted batch ${number} with the hash ${hash}`);
    const posted = await postedBatch(log.transactionHash, number);
    if (posted.hash !== hash) {
      throw new Error(
        `batch ${number} rebuilt from its transaction has the hash ${posted.hash}, but the rollup stores ${hash}`,
      );
    }
    canonical.push(hash);
    const from = Number(replica.at.batch.state.queue);
    const inputs = {
      entries: entries.slice(from, Number(posted.batch.state.queue)),
      movesHalt: await rollup.movesHaltAt(posted.batch.time),
    };
    const verdict = await replica.apply(posted, inputs);
    if (verdict.kind === "invalid") {
      batches.push({ number, isValid: false, transactions: [] });
      break;
    }
    const transactions = posted.segments.flatMap(({ body }, segment) => {
      const results = verdict.results[segment]?.transactions ?? [];
      return hashesOf(body).map((one, index) => ({ ...one, applied: results[index] === RESULT.Applied }));
    });
    batches.push({ number, isValid: true, transactions });
    for (const table of tables) {
      const leaf = ledger.committedLeaf(table);
      if ((leaf?.kind !== "Session" && leaf?.kind !== "FinishedSession") || duels.has(leaf.opening)) continue;
      if (leaf.moveSeconds !== MIN_MOVE_SECONDS || leaf.joined < leaf.players) continue;
      const { late } = ticTacToe.read(leaf.state);
      if (late !== undefined || leaf.kind === "FinishedSession") {
        duels.set(leaf.opening, { table, batch: number, late });
      }
    }
  }

  const leaves: (Leaf | undefined)[] = [];
  for (let index = 0; index < ledger.nextLeaf; index++) {
    const bytes = ledger.bytes(index);
    leaves.push(bytes && decodeLeaf(bytes));
  }
  const deposits = await vault.queryFilter(vault.filters.Deposited());
  const exits = await vault.queryFilter(vault.filters.ExitClaimed());
  const claimed = new Set(exits.map(({ args }) => Number(args.leaf)));
  const inBnb = <Row extends { readonly args: { readonly asset: bigint; readonly amount: bigint } }>(
    rows: readonly Row[],
  ): bigint =>
    rows.filter(({ args }) => args.asset === BigInt(ASSET.BNB)).reduce((sum, { args }) => sum + args.amount, 0n);
  const owed = (await vault.queryFilter(vault.filters.PayoutDeferred())).reduce(
    (sum, { args }) => sum + args.amount,
    0n,
  );
  const forged: string[] = [];
  for (const { transactionHash, args } of logs) {
    if ((await provider.getTransaction(transactionHash))?.from === forger) forged.push(args.batchHash);
  }
  const proven = (await rollup.queryFilter(rollup.filters.FraudProven())).map(({ args }) => args.batchHash);
  return {
    acknowledged,
    batches,
    duels: [...duels.values()],
    differentLeaves: await compare(new SequencerApi(sequencerUrl, fetch), leaves),
    queueLength,
    queue: ledger.queue,
    held: await vault.heldOf(ASSET.BNB),
    balance: await provider.getBalance(await vault.getAddress()),
    owed,
    inLeaves: bnbIn(leaves, claimed),
    paidIn: inBnb(deposits),
    paidOut: inBnb(exits),
    provenInvalid: proven,
    forged,
    certified: (await rollup.queryFilter(rollup.filters.BatchCertified())).map(({ args }) => args.batchHash),
    canonical,
  };

  async function postedBatch(transactionHash: string, number: bigint): Promise<PostedBatch> {
    const transaction = await provider.getTransaction(transactionHash);
    const call = transaction && decodePosting(transaction.data);
    const blockOf = transaction?.blockNumber && (await provider.getBlock(transaction.blockNumber));
    if (!transaction || !call || !blockOf) {
      throw new Error(
        `cannot read batch ${number}, because transaction ${transactionHash} is missing or does not post a batch`,
      );
    }
    const place = {
      number,
      postedAt: BigInt(blockOf.timestamp),
      blockNumber: BigInt(blockOf.number),
      poster: transaction.from,
    };
    const posted = calldataBatch(crypto, call, place);
    if (posted === undefined) {
      throw new Error(
        `cannot read the segments of batch ${number} from the calldata of transaction ${transactionHash}`,
      );
    }
    return posted;
  }
}

/** Returns the hashes of a segment's signed transactions, in order. */
export function hashesOf(body: Uint8Array) {
  const reader = new WireReader(body);
  reader.read("u8");
  const hashes: { readonly hash: string; readonly isUnsigned: boolean }[] = [];
  for (;;) {
    const from = body.length - reader.left;
    const signed = readPosted(reader);
    if (signed === undefined) return hashes;
    const bytes = withoutPrefixes(signed, body.subarray(from, reader.offset));
    hashes.push({ hash: keccak256(bytes), isUnsigned: signed.signature === undefined });
  }
}

/** Sums the BNB held in all L2 state leaves, excluding withdrawals that have already been paid. */
export function bnbIn(leaves: readonly (Leaf | undefined)[], claimed: ReadonlySet<number>): bigint {
  const isBnb = (asset: number): boolean => asset === ASSET.BNB;
  return leaves.reduce((sum, leaf, index) => {
    switch (leaf?.kind) {
      case "Balance":
        return isBnb(leaf.asset) ? sum + leaf.amount : sum;
      case "Exit":
      case "FeeExit":
        return isBnb(leaf.asset) && !claimed.has(index) ? sum + leaf.amount : sum;
      case "Game":
        return isBnb(leaf.asset) ? sum + leaf.fees : sum;
      case "Market":
      case "MarketExit":
        return isBnb(leaf.asset) && !claimed.has(index) ? sum + leaf.royalties + leaf.fees : sum;
      case "Session": {
        const game = leaves[leaf.game];
        return game?.kind === "Game" && isBnb(game.asset) ? sum + leaf.stake * BigInt(leaf.joined) : sum;
      }
      default:
        return sum;
    }
  }, 0n);
}

/** Returns the indices of the leaves for which the sequencer reports a different value than the one in `leaves`. */
async function compare(api: SequencerApi, leaves: readonly (Leaf | undefined)[]): Promise<readonly number[]> {
  const different: number[] = [];
  for (const [index, leaf] of leaves.entries()) {
    const [told, own] = [await api.stateOf(index), leaf].map((each) => each && hexlify(encodeLeaf(each)));
    if (told !== own) different.push(index);
  }
  return different;
}
