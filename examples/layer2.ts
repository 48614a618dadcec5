import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Wallet, formatEther } from "ethers";
import { SCOPE } from "../protocol/layer2/transactions/transactions";
import { ACCOUNTS, startLocalNetwork, type LocalNetwork } from "../devnet/network";
import { SdkError } from "../sdk/errors";
import { nobleSignatures } from "../sdk/keys/nobleSignatures";
import { L2Account } from "../sdk/layer2/l2Account";
import { ASSET, RollupClient } from "../sdk/layer2/rollupClient";
import { SequencerApi } from "../sdk/layer2/sequencerApi";
import { keySigner, walletSigner } from "../sdk/layer2/l2Signer";

/**
 * A studio deposits for two players who have no BNB on layer 1. Each grants a session key once; that key can only play,
 * and moves cost nothing. The winner withdraws, and a third party pays for the claim on layer 1. Exit code 0 only if
 * the chain paid the winnings.
 */
const ETHER = 10n ** 18n;
const DEPOSIT = ETHER;
const WAGER = ETHER / 2n;
const GAME_ID = 1n;
const OPERATORS = 4;
const EVERY_MS = 200;
const DAY_SECONDS = 86_400;
const START_SECONDS = 600n;
const NAMES = ["Alice", "Bob"] as const;
/** Player and cell of each move: Alice takes the left column. */
const MOVES = [
  [0, 0],
  [1, 1],
  [0, 3],
  [1, 4],
  [0, 6],
] as const;

interface Player {
  readonly name: string;
  readonly wallet: { readonly address: string };
  /** The account, signed for by the wallet. */
  readonly owner: L2Account;
  /** The same account, signed for by the session key. */
  readonly keyed: L2Account;
  readonly balance: number;
}

async function main(): Promise<boolean> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "example-layer2-"));
  const network = await startLocalNetwork({
    directory: directory.path,
    operators: OPERATORS,
    blockTime: 0.45,
    layer2: true,
    sponsored: [Number(GAME_ID)],
    onProgress: console.log,
  });
  try {
    return await play(network);
  } finally {
    await network.stop();
  }
}

async function play({ home, sequencer }: LocalNetwork): Promise<boolean> {
  const { rollup } = home.deployment;
  if (sequencer === undefined || rollup === undefined) throw new Error("the local network has no layer 2");
  const venue = { chainId: BigInt(home.node.chainId), rollup: await rollup.rollup.getAddress() };
  const layer1 = new RollupClient({ ...venue, vault: await rollup.vault.getAddress() }, home.provider);
  const layer2 = new SequencerApi(sequencer.url, fetch);
  const studio = home.account(ACCOUNTS.alice);

  await layer1.listGame(studio, GAME_ID, ASSET.BNB);
  const wallets = NAMES.map(() => Wallet.createRandom());
  for (const { address } of wallets) await layer1.deposit(studio, ASSET.BNB, DEPOSIT, address);
  const game = await seen(async () => (await layer2.games()).find(({ gameId }) => gameId === GAME_ID));
  const players = await Promise.all(wallets.map((wallet, i) => enter(NAMES[i] as string, wallet, venue, layer2)));
  const [alice, bob] = players as [Player, Player];

  const terms = { players: 2, moveSeconds: 7_200, lifeSeconds: 720_000, setup: new Uint8Array() };
  // Only Bob may take the other seat, and only within ten minutes.
  const seats = { guests: [bob.wallet.address], startBy: (await layer1.time()) + START_SECONDS };
  const { session } = await alice.keyed.openSession(alice.balance, { ...terms, ...seats, game, stake: WAGER });
  await bob.keyed.joinSession(session, bob.balance, session.startBy);
  console.log(
    `Alice and Bob play session ${session.index} for ${formatEther(WAGER)} BNB each, with keys that have no coins.`,
  );
  for (const [player, cell] of MOVES) {
    const { name, keyed } = players[player] as Player;
    await keyed.play(session, player, Uint8Array.of(cell));
    console.log(`${name}: cell ${cell + 1}`);
  }
  const stolen = await rejection(
    bob.keyed.transfer(bob.balance, alice.balance, 1n, { receiver: alice.wallet.address, asset: ASSET.BNB }),
  );
  console.log(`Bob's key tries to pay somebody: ${stolen}`);
  await alice.keyed.settle(session);

  const purse = await alice.owner.balance(ASSET.BNB);
  const won = purse?.amount ?? 0n;
  console.log(`Alice has ${formatEther(won)} BNB on layer 2, and withdraws it.`);
  const left = await alice.owner.withdraw({ index: alice.balance, asset: ASSET.BNB }, won);
  for (const status of ["posted", "certified", "final"] as const) {
    await alice.owner.reached(left.hash, status, EVERY_MS, AbortSignal.timeout(180_000));
    console.log(`  ${status}`);
  }
  const exit = await seen(() => layer2.proof(left.exit.index, "final"));
  await layer1.claimExit(studio, exit);
  const paid = await home.provider.getBalance(alice.wallet.address);
  console.log(`Alice has ${formatEther(paid)} BNB on layer 1; she never paid for gas.`);
  return stolen === "WRONG_SCOPE" && won === paid && paid > DEPOSIT && paid <= DEPOSIT + WAGER;
}

/** Waits for the deposit, and grants a session key for this game alone, with a budget of one wager. */
async function enter(
  name: string,
  wallet: Wallet | ReturnType<typeof Wallet.createRandom>,
  venue: { readonly chainId: bigint; readonly rollup: string },
  layer2: SequencerApi,
): Promise<Player> {
  const signer = await walletSigner(wallet, venue);
  const owner = await seen(async () => (await L2Account.of(layer2, signer))[0]);
  const { index: balance } = await seen(() => owner.balance(ASSET.BNB));
  const secret = Wallet.createRandom();
  const expiry = BigInt(Math.floor(Date.now() / 1_000) + DAY_SECONDS);
  await owner.grantKey({
    key: secret.address,
    expiry,
    scope: SCOPE.Games,
    gameId: GAME_ID,
    budget: WAGER,
    asset: ASSET.BNB,
  });
  const key = keySigner(nobleSignatures.keyOf(secret.privateKey), venue);
  return { name, wallet, owner, keyed: new L2Account(layer2, owner.index, key), balance };
}

/** Polls until `look` returns a value. */
async function seen<Found>(look: () => Promise<Found | undefined>): Promise<Found> {
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    await delay(EVERY_MS);
  }
}

async function rejection(attempt: Promise<unknown>): Promise<unknown> {
  try {
    await attempt;
    return "it is paid";
  } catch (error) {
    if (!(error instanceof SdkError)) throw error;
    return error.context.error;
  }
}

main().then(
  (isPaid) => {
    process.exitCode = isPaid ? 0 : 1;
  },
  (error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  },
);
