import { setTimeout as delay } from "node:timers/promises";
import { Wallet, formatEther, getBytes, parseEther, type HDNodeWallet } from "ethers";
import { encodeTransaction, type Transaction } from "../../protocol/layer2/transactions/transactions";
import { ASSET, RollupClient } from "../../sdk/layer2/rollupClient";
import { leafContextFor } from "../../sdk/layer2/leafContextFor";
import { within } from "../../runtime/async/abort";
import { L2Account } from "../../sdk/layer2/l2Account";
import { SequencerApi, type LeafNamed, type Receipt } from "../../sdk/layer2/sequencerApi";
import { walletSigner, type L2Signer } from "../../sdk/layer2/l2Signer";
import { ACCOUNTS, type LocalNetwork } from "../network";
import { ticTacToeAt } from "./scriptedPlayer";
import { TEMPORARY_REJECTIONS } from "../../sdk/layer2/l2Sender";

/** Summary of layer 2 for `npm start -- --once`. */
export interface Layer2Summary {
  /** Number of players' transactions in batches on layer 1. */
  readonly transactions: number;
  readonly batches: number;
  readonly certified: number;
  /** The number of withdrawals that were paid on layer 1. */
  readonly exits: number;
  /** Gas on layer 1 per transaction on layer 2. */
  readonly gasPerTx: number;
}

const DEPOSIT = parseEther("1");
const WAGER = parseEther("0.25");
const WITHDRAWAL = parseEther("0.4");
const START_SECONDS = 600n;
const TERMS = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
/** Moves of a game that the first player wins with the upper row. */
const MOVES: readonly (readonly [player: 0 | 1, cell: number])[] = [
  [0, 0],
  [1, 3],
  [0, 1],
  [1, 4],
  [0, 2],
];
/** The number of payments that the winner makes after the game. They barely change the batch's cost on layer 1. */
const PAYMENTS = 200;
const PAYMENT = parseEther("0.0001");
const POLL_MS = 250;
const RESEND_MS = 2_000;
const TIMEOUT_MS = 240_000;

interface Player {
  readonly wallet: HDNodeWallet;
  readonly account: L2Account;
  readonly balance: number;
  readonly signer: L2Signer;
}

/**
 * Plays a game between two players who have no BNB on layer 1. Alice deposits for them, and they play and settle on
 * layer 2. The winner then withdraws part of the balance, which is paid once the batch is final.
 */
export function playOnLayer2(
  network: LocalNetwork,
  site: string,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<Layer2Summary> {
  return within(TIMEOUT_MS, signal, (limited) => play(network, site, say, limited));
}

async function play(
  network: LocalNetwork,
  site: string,
  say: (line: string) => void,
  deadline: AbortSignal,
): Promise<Layer2Summary> {
  const { home, sequencerUrl } = network;
  const { rollup: contracts } = home.deployment;
  if (sequencerUrl === undefined || contracts === undefined) throw new Error("the local network has no layer 2");
  const venue = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
  const client = new RollupClient({ ...venue, vault: await contracts.vault.getAddress() }, home.provider);
  const api = new SequencerApi(sequencerUrl, fetch);
  const alice = home.account(ACCOUNTS.alice);

  const wallets = [Wallet.createRandom(), Wallet.createRandom()];
  for (const { address } of wallets) await client.deposit(alice, ASSET.BNB, DEPOSIT, address);
  const players = await Promise.all(
    wallets.map(async (wallet): Promise<Player> => {
      const signer = await walletSigner(wallet, venue);
      for (;;) {
        const [account] = await L2Account.of(api, signer);
        const balance = await account?.balance(ASSET.BNB);
        if (account !== undefined && balance !== undefined) return { wallet, account, balance: balance.index, signer };
        await delay(POLL_MS, undefined, { signal: deadline });
      }
    }),
  );
  const [first, second] = players as [Player, Player];
  say("layer 2: deposited funds for two players who have no BNB on layer 1");

  const receipts: Receipt[] = [];
  const keep = async <Sent extends Receipt>(sent: Promise<Sent>): Promise<Sent> => {
    const receipt = await sent;
    receipts.push(receipt);
    return receipt;
  };
  const game = await gameOf(api, await ticTacToeAt(site), deadline);
  const startBy = (await client.time()) + START_SECONDS;
  const { session } = await keep(first.account.openSession(first.balance, { game, stake: WAGER, startBy, ...TERMS }));
  await keep(second.account.joinSession(session, second.balance, startBy));
  for (const [player, cell] of MOVES) {
    await keep((players[player] as Player).account.play(session, player, Uint8Array.of(cell)));
  }
  await keep(first.account.settle(session));
  receipts.push(...(await payAtOnce(api, first, second.balance, deadline)));
  const exit = await keep(first.account.withdraw({ index: first.balance, asset: ASSET.BNB }, WITHDRAWAL));
  const leaf = exit.exit.index;
  say(
    `layer 2: ${receipts.length} gasless transactions (a game, payments, a ${formatEther(WITHDRAWAL)} BNB withdrawal)`,
  );

  await first.account.reached(exit.hash, "certified", POLL_MS, deadline);
  say("layer 2: batch posted to layer 1 and certified by two thirds of the validators");
  await first.account.reached(exit.hash, "final", POLL_MS, deadline);
  const evidence = await proofOf(api, leaf, deadline);
  await client.claimExit(alice, evidence);
  const paid = await home.provider.getBalance(first.wallet.address);
  say(`layer 2: batch is final, and the winner received ${formatEther(paid)} BNB on layer 1`);
  return summarize(network, receipts, paid === WITHDRAWAL ? 1 : 0);
}

/** Submits many payments in one request, each with its own signature. */
async function payAtOnce(
  api: SequencerApi,
  { account, balance, signer, wallet }: Player,
  to: number,
  signal: AbortSignal,
): Promise<readonly Receipt[]> {
  const nonce = await api.nonce(account.index);
  const holder = account.index;
  const owner = getBytes(wallet.address);
  const transaction: Transaction = { kind: "Transfer", from: balance, to, amount: PAYMENT };
  const body = encodeTransaction(transaction);
  const leafContext = await leafContextFor(api, transaction);
  const signed = await Promise.all(
    Array.from({ length: PAYMENTS }, async (_, i) =>
      Uint8Array.from([
        ...body,
        ...(await signer.sign(transaction, leafContext, { holder, owner, nonce: nonce + BigInt(i) })),
      ]),
    ),
  );
  let results = await api.submit(signed);
  // A payment that has been executed gets its receipt again.
  while (results.some((result) => !("status" in result) && TEMPORARY_REJECTIONS.includes(result.error))) {
    await delay(RESEND_MS, undefined, { signal });
    results = await api.submit(signed);
  }
  return results.map((result) => {
    if ("status" in result) return result;
    throw new Error(`the sequencer rejected a payment: ${result.error}: ${result.message}`);
  });
}

/** Describes the progress of layer 2 in a line. */
export async function standOf({ sequencerUrl }: LocalNetwork): Promise<string> {
  if (sequencerUrl === undefined) return "no sequencer";
  const { pending, posted, certified, final } = await new SequencerApi(sequencerUrl, fetch).info();
  return `building batch ${pending.batch}, last posted ${posted}, last certified ${certified}, last final ${final}`;
}

async function gameOf(api: SequencerApi, id: bigint, signal: AbortSignal): Promise<LeafNamed<"Game">> {
  for (;;) {
    const game = (await api.games()).find(({ gameId, asset }) => gameId === id && asset === ASSET.BNB);
    if (game !== undefined) return game;
    await delay(POLL_MS, undefined, { signal });
  }
}

/** Polls for a leaf's proof: the sequencer may report a batch as final shortly before it can prove its leaves. */
async function proofOf(api: SequencerApi, leaf: number, signal: AbortSignal) {
  for (;;) {
    const evidence = await api.proof(leaf, "final");
    if (evidence !== undefined) return evidence;
    await delay(POLL_MS, undefined, { signal });
  }
}

/** Computes the summary from the chain. */
async function summarize({ home }: LocalNetwork, receipts: readonly Receipt[], exits: number): Promise<Layer2Summary> {
  const { rollup: contracts, deploymentFile } = home.deployment;
  if (contracts === undefined) throw new Error("no rollup");
  const { rollup } = contracts;
  const from = deploymentFile.contracts.Rollup?.block ?? 0;
  const posted = (await rollup.queryFilter(rollup.filters.BatchPosted(), from)).filter(({ args }) => args.number > 0n);
  const certified = await rollup.queryFilter(rollup.filters.BatchCertified(), from);
  let gas = 0n;
  for (const { transactionHash } of posted) {
    gas += (await home.provider.getTransactionReceipt(transactionHash))?.gasUsed ?? 0n;
  }
  return {
    transactions: receipts.length,
    batches: posted.length,
    certified: new Set(certified.map(({ args }) => args.batchHash)).size,
    exits,
    gasPerTx: Math.round(Number(gas) / receipts.length),
  };
}
