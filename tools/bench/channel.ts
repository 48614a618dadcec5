import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ZeroAddress, getBytes, id, toBeHex } from "ethers";
import type { Channel } from "../../protocol/game/channel";
import { useFastKeccak } from "../../runtime/fastKeccak";
import { ChannelClient } from "../../sdk/channel/channelClient";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";
import { EvmRules, createRulesEvm } from "../../sdk/rules/evmRules";
import type { Rules } from "../../sdk/rules/rules";
import { FileStore, type Durability } from "../../sdk/store/fileStore";
import { PeerLink } from "../../sdk/transport/peerLink";
import { connectPeer, servePeers } from "../../sdk/transport/webSocketServer";
import { WebSocketTransport } from "../../sdk/transport/webSocketTransport";
import { buildArtifacts } from "../../deploy/contracts";
import { record } from "./record";

/**
 * Measures state channel moves per second between two processes over a WebSocket. Each move is validated by the rules'
 * bytecode, signed by the player, countersigned by the peer, and stored by each side before it sends its signature. The
 * workload is complete games of nine moves, and includes the time to begin and settle each round.
 */
const GAMES_ONE = 300;
const MANY_CHANNELS = 16;
const GAMES_MANY = 25;
/** Moves before the measurement starts, so that both processes have compiled their hot code. */
const WARM_UP_MOVES = 540;
/** Moves of a drawn game that fills the board. */
const CELLS = [0, 1, 2, 4, 3, 5, 7, 6, 8];
const SECRETS = [id("first"), id("second")];

interface Load {
  readonly channels: number;
  readonly games: number;
  readonly durability: Durability;
}

function channelOf(nonce: bigint): Channel {
  const signatures = nodeSignatures();
  return {
    gameId: 1n,
    rules: toBeHex(1, 20),
    callGas: 1_000_000n,
    token: ZeroAddress,
    participants: SECRETS.map((secret, index) => ({
      account: toBeHex(index + 1, 20),
      signer: signatures.keyOf(secret).address,
      deposit: 10n ** 18n,
    })),
    challengeSeconds: 3_600n,
    lifeSeconds: 360_000n,
    nonce,
  };
}

async function ticTacToe(): Promise<Rules> {
  const { deployedBytecode = "0x" } = await buildArtifacts()("TicTacToe");
  return new EvmRules(await createRulesEvm(), getBytes(deployedBytecode));
}

/**
 * Plays as one participant of every channel until all games are over. Returns the moves per second after the warm-up.
 */
async function run(me: number, link: PeerLink, folder: string, load: Load): Promise<number> {
  const store = await FileStore.open(folder, { durability: load.durability });
  const rules = await ticTacToe();
  const signatures = nodeSignatures();
  const key = signatures.keyOf(SECRETS[me] as string);
  const venue = { chainId: 31_337n, channels: toBeHex(2, 20) };
  let moves = 0;
  let began = 0;
  const players = Array.from({ length: load.channels }, async (_, index) => {
    const channel = channelOf(BigInt(index) + 1n);
    let wake = (): void => undefined;
    const client: ChannelClient = await ChannelClient.open({
      channel,
      venue,
      key,
      signatures,
      rules,
      store,
      peers: new Map([[1 - me, link]]),
      guard: undefined,
      acceptTerms: () => true,
      onEvent: () => wake(),
    });
    const reached = async (version: bigint): Promise<void> => {
      while (client.state.version < version) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    };
    let version = 0n;
    for (let game = 0; game < load.games; game++) {
      if (me === 0) await client.begin({ stake: 10n ** 15n, setup: "0x" });
      version += 1n;
      for (const [turn, cell] of CELLS.entries()) {
        await reached(version);
        if (turn % 2 === me) await client.play(toBeHex(cell, 1));
        version += 1n;
        moves += 1;
        if (moves === WARM_UP_MOVES) began = performance.now();
      }
      await reached(version);
      if (me === 0) await client.settle();
      version += 1n;
      await reached(version);
    }
    await client.leaveChannel();
  });
  await Promise.all(players);
  const seconds = (performance.now() - began) / 1000;
  await store.close();
  return Math.round((moves - WARM_UP_MOVES) / seconds);
}

async function measure(load: Load): Promise<number> {
  using folder = mkdtempDisposableSync(join(tmpdir(), "bench-channel-"));
  const transport = new WebSocketTransport();
  const server = await servePeers(new Map([["/peer", transport]]));
  const env = {
    ...process.env,
    BENCH_PEER: JSON.stringify({ ...load, port: server.port, folder: join(folder.path, "two") }),
  };
  const child: ChildProcess = fork(__filename, { env, execArgv: ["--require", "tsx/cjs"] });
  const exited = once(child, "exit");
  // Waits for the other process, so that its start is not measured.
  await new Promise<void>((resolve) => transport.onOpen(resolve));
  const rate = await run(0, new PeerLink(transport), join(folder.path, "one"), load);
  const [code] = (await exited) as [number | null];
  await server.close();
  if (code !== 0) throw new Error(`the other player's process failed with exit code ${code}`);
  return rate;
}

async function measureCalls(): Promise<number> {
  const rules = await ticTacToe();
  const state = (await rules.start(new Uint8Array(), 2n)) as Uint8Array;
  const calls = 2_000;
  const began = performance.now();
  for (let call = 0; call < calls; call++) await rules.play(state, 0n, Uint8Array.of(4));
  return Math.round(calls / ((performance.now() - began) / 1000));
}

async function main(): Promise<void> {
  await useFastKeccak();
  const peer = process.env.BENCH_PEER;
  if (peer !== undefined) {
    const { port, folder, ...load } = JSON.parse(peer) as Load & { port: number; folder: string };
    const stopped = new AbortController();
    await run(1, new PeerLink(connectPeer(`ws://127.0.0.1:${port}/peer`, stopped.signal)), folder, load);
    stopped.abort();
    return;
  }
  const result = {
    rulesCallsPerSecond: await measureCalls(),
    movesPerSecondOne: await measure({ channels: 1, games: GAMES_ONE, durability: "process" }),
    movesPerSecondMany: await measure({ channels: MANY_CHANNELS, games: GAMES_MANY, durability: "process" }),
    movesPerSecondOnePower: await measure({ channels: 1, games: 100, durability: "power" }),
    movesPerSecondManyPower: await measure({ channels: MANY_CHANNELS, games: GAMES_MANY, durability: "power" }),
    channels: MANY_CHANNELS,
  };
  record("channel", result);
  console.log(result);
}

void main();
