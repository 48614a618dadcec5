import { EventEmitter, once } from "node:events";
import { Wallet, formatEther, getBytes, toBeHex, type Provider, type Signer } from "ethers";
import * as z from "zod";
import type { Channel, ChannelVenue, SignedState } from "../protocol/game/channel";
import { ChannelClient } from "../sdk/channel/channelClient";
import { ChannelContract } from "../sdk/channel/disputes/channelContract";
import type { DisputeStep } from "../sdk/channel/disputes/dispute";
import { nodeSignatures } from "../sdk/keys/nativeSignatures";
import { RuleBook } from "../sdk/rules/ruleBook";
import type { Rules } from "../sdk/rules/rules";
import { FileStore } from "../sdk/store/fileStore";
import { PeerLink } from "../sdk/transport/peerLink";
import { connectPeer, servePeers } from "../sdk/transport/webSocketServer";
import { WebSocketTransport } from "../sdk/transport/webSocketTransport";
import { providerOf } from "./localChain";

const whole = z.coerce.bigint();
const channelSchema = z.object({
  gameId: whole,
  rules: z.string(),
  callGas: whole,
  token: z.string(),
  participants: z.array(z.object({ account: z.string(), signer: z.string(), deposit: whole })),
  challengeSeconds: whole,
  lifeSeconds: whole,
  nonce: whole,
});

/** Configuration of a player's process, which `channel.ts` starts. */
const playerConfig = z.object({
  name: z.string(),
  me: z.int().min(0).max(1),
  rpc: z.string(),
  /** Private key of the account that pays the deposit and receives the payout. */
  account: z.string(),
  /** Private key that signs states; it has no coins. */
  sessionKey: z.string(),
  folder: z.string(),
  /** The first player listens here, the second connects. */
  port: z.int(),
  chainId: whole,
  channels: z.string(),
  friendly: channelSchema,
  disputed: channelSchema,
});

const WAGER = 10n ** 18n;
/** Cells by player; the winner gets three in a row. */
const FIRST_WINS = [
  [0, 1, 2],
  [3, 4],
] as const;
const SECOND_WINS = [
  [0, 1, 8],
  [3, 4, 5],
] as const;

interface Seat {
  readonly client: ChannelClient;
  readonly contract: ChannelContract;
  readonly rules: Rules;
  /** All fully signed states, oldest first: the cheater submits an old one. */
  readonly history: SignedState[];
  /** Resolves once `isMet` holds for the newest state. */
  until(isMet: () => boolean): Promise<void>;
}

interface Player {
  readonly me: number;
  readonly venue: ChannelVenue;
  readonly sessionKey: string;
  readonly provider: Provider;
  readonly account: Signer;
  readonly store: FileStore;
  readonly link: PeerLink;
  say(text: string): void;
}

async function main(): Promise<void> {
  const config = playerConfig.parse(JSON.parse(process.env.PLAYER ?? "{}"));
  const { name, me, sessionKey } = config;
  const say = (text: string): void => console.log(`${name}: ${text}`);
  const provider = providerOf(config.rpc);
  const account = new Wallet(config.account, provider);
  const venue = { chainId: config.chainId, channels: config.channels };
  const store = await FileStore.open(config.folder);
  const stopped = new AbortController();
  const { link, close } = await connect(config.me, config.port, stopped.signal);
  const player = { me, venue, sessionKey, provider, account, store, link, say };

  const friendly = await enterActiveSet(config.friendly, player);
  const disputed = await enterActiveSet(config.disputed, player);
  await friendly.contract.deposit(account, me);
  await disputed.contract.deposit(account, me);
  say("paid the deposits of both channels");

  // A friendly game, a rematch for twice the wager, and a close signed by both.
  const played = await playRound(friendly, me, 1n, WAGER, FIRST_WINS, say);
  const settled = await settle(friendly, me, played);
  const rematch = await playRound(friendly, me, settled + 1n, 2n * WAGER, SECOND_WINS, say);
  await settle(friendly, me, rematch);
  // Resolves when a guard has submitted the closing, and the chain has paid.
  await friendly.client.close();
  say(`has closed the first channel on chain: ${friendly.client.state.balances.map(formatEther).join(" and ")} BNB`);

  // A game that Bob loses and refuses to settle: he submits an old state instead.
  await playRound(disputed, me, 1n, 5n * WAGER, FIRST_WINS, say);
  if (me === 1) {
    const old = disputed.history.find(({ state }) => state.version === 1n);
    if (old === undefined) {
      throw new Error(
        "cannot demonstrate a dispute, because version 1 of the channel state is missing from the history",
      );
    }
    say(`has lost, and submits the old state ${old.state.version}, from before the first move`);
    // His own guard would answer it.
    await disputed.client.abandon();
    await disputed.contract.challenge(account, old);
  } else {
    // Her guard runs until the chain has closed the channel.
    await disputed.client.leaveChannel();
  }
  await friendly.client.leaveChannel();
  stopped.abort();
  await close();
  await store.close();
  provider.destroy();
}

async function enterActiveSet(channel: Channel, player: Player): Promise<Seat> {
  const { me, venue, sessionKey, provider, account, store, link, say } = player;
  const signatures = nodeSignatures();
  const rules = await new RuleBook(provider).rulesAt(channel.rules, channel.callGas);
  const history: SignedState[] = [];
  const events = new EventEmitter();
  const contract = new ChannelContract(channel, venue, provider);
  const onStep = ({ kind }: DisputeStep): void => {
    if (kind === "respond") say(`answers with version ${client.state.version}, signed by both`);
    if (kind === "conclude") say("concludes: the newest state decides");
  };
  const client: ChannelClient = await ChannelClient.open({
    channel,
    venue,
    key: signatures.keyOf(sessionKey),
    signatures,
    rules,
    store,
    peers: new Map([[1 - me, link]]),
    guard: { endpoints: [{ contract, sender: account }], everyMs: 50, onStep, onError: console.error },
    acceptTerms: ({ stake }) => stake <= 5n * WAGER,
    onEvent: (event) => {
      if (event.kind === "agreed") history.push(client.agreed);
      events.emit("change");
    },
  });
  const until = async (isMet: () => boolean): Promise<void> => {
    while (!isMet()) await once(events, "change");
  };
  return { client, contract, rules, history, until };
}

/** Plays one round. @returns The version of its last state. */
async function playRound(
  { client, rules, until }: Seat,
  me: number,
  /** Version of the round's first state. */
  first: bigint,
  stake: bigint,
  moves: readonly (readonly number[])[],
  say: (text: string) => void,
): Promise<bigint> {
  if (me === 0) {
    await client.begin({ stake, setup: "0x" });
    say(`begins a round for ${formatEther(stake)} BNB each`);
  }
  const mine = moves[me] ?? [];
  const last = first + BigInt(moves.reduce((sum, each) => sum + each.length, 0));
  for (const [turn, cell] of mine.entries()) {
    // The first player's moves lead to the states 1, 3, 5, … after the first, the second's to 2, 4, 6, …
    await until(() => client.state.version >= first + BigInt(2 * turn + me));
    await client.play(toBeHex(cell, 1));
    say(`takes cell ${cell}`);
  }
  await until(() => client.state.version >= last);
  const outcome = await rules.outcome(getBytes(client.state.gameState), 2n);
  if (outcome?.over !== true) throw new Error("the game should be over");
  if (outcome.shareBps[me] === 10_000n) say("has won");
  return last;
}

/** Settles the round. @returns The version of the state after it. */
async function settle({ client, until }: Seat, me: number, played: bigint): Promise<bigint> {
  if (me === 0) await client.settle();
  await until(() => client.state.version > played);
  return played + 1n;
}

async function connect(
  me: number,
  port: number,
  signal: AbortSignal,
): Promise<{ link: PeerLink; close: () => Promise<void> }> {
  if (me === 1) {
    return { link: new PeerLink(connectPeer(`ws://127.0.0.1:${port}/bob`, signal)), close: async () => undefined };
  }
  const transport = new WebSocketTransport();
  const server = await servePeers(new Map([["/bob", transport]]), { port });
  return { link: new PeerLink(transport), close: () => server.close() };
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
