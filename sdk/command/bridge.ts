import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { Wallet } from "ethers";
import { WebSocketServer, type WebSocket } from "ws";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import { EngineSeat } from "../site/engineSeat";
import { keyName, returning, type KeyStore } from "../site/playerAccount";
import { ask, chainSeconds } from "../site/server";
import { apiOf } from "../site/siteL2";
import { FileStore, JOURNAL } from "../store/fileStore";
import { keepOutOfGit } from "../store/gitIgnore";
import { CommandError } from "./commandError";
import { networkOf, serverAt, waitFor } from "./studio";
import { announceWait } from "../announceWait";

const MAX_BYTES = 8_192;

export interface BridgeOptions {
  readonly site: string;
  /** The game's ID, or its path on the site. */
  readonly game: string;
  /** Folder that stores the bridge's session key, its client token and the player's private notes for each table. */
  readonly data: string;
  readonly port: number;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Asks the player to authorize a session key, then lets a local game engine play as that player over a WebSocket until
 * `signal` aborts. Returns the WebSocket URL.
 */
export async function bridge({ site, game: path, data, port, say, signal }: BridgeOptions): Promise<string> {
  const network = await announceWait("the site", networkOf(serverAt(site)), say);
  const game = await ask<GameWithRules>(serverAt(site), `/games/${path}`).catch((cause: unknown): never => {
    throw new CommandError(
      `Could not load game ${path} from ${site}. Check the game's ID or path, and that it is published on ` +
        "that site.",
      { cause },
    );
  });
  // The journal holds the session key, and so may the copies that the store makes of it.
  keepOutOfGit(join(data, `*${JOURNAL}*`), 0o700);
  const files = await FileStore.open(data);
  const store: KeyStore = {
    get: (name) => files.load(name),
    put: (name, value) => files.save(name, value),
    remove: async () => undefined,
  };
  const server = { ...serverAt(site), tokenStore: store };
  const name = `bridge:${network.id}:${game.id}`;
  const key = new Wallet((await store.get(name)) ?? Wallet.createRandom().privateKey);
  await store.put(name, key.privateKey);
  const address = key.address.toLowerCase();
  const granted = async () =>
    (await apiOf(server).accountsOfKey(address)).leaves
      .filter((leaf) => leaf.kind === "Account")
      .find(({ keys }) => keys.some((each) => each.address === address && each.expiry > chainSeconds(network)));
  if ((await granted()) === undefined) {
    say(`To authorize the bridge to play for you, open ${server.origin}/account/grant?key=${address}&game=${game.id}`);
  }
  const { owner, index } = await waitFor("the player to authorize the bridge", granted, say);
  await store.put(keyName(network, owner), key.privateKey);
  const player = await returning(server, network, owner, store, { account: index });
  if (player === undefined) {
    throw new CommandError(
      `The account of ${owner} has no funds on layer 2. Make a deposit at ${server.origin}/wallet`,
    );
  }
  say(`Playing as ${owner}. If this is not your address, stop the bridge and delete the folder ${data}.`);
  const seat = new EngineSeat({ server, network, game, player, store, signal });
  await seat.resume();
  const url = await serve(seat, port, signal);
  signal.addEventListener("abort", () => void files.close());
  return url;
}

/** Listens on loopback at a secret path. Rejects connections with an Origin header, so web pages cannot connect. */
async function serve(seat: EngineSeat, port: number, signal: AbortSignal): Promise<string> {
  const path = `/${randomBytes(16).toString("hex")}`;
  const sockets = new WebSocketServer({
    host: "127.0.0.1",
    port,
    path,
    maxPayload: MAX_BYTES,
    verifyClient: ({ origin }: { readonly origin: string | undefined }) => origin === undefined,
  });
  let engine: WebSocket | undefined;
  sockets.on("connection", (socket) => {
    engine?.terminate();
    engine = socket;
    const { receive, close } = seat.attach((message) => socket.send(JSON.stringify(message)));
    socket.on("error", () => socket.terminate()).on("close", close);
    const take = async (text: string): Promise<void> => {
      try {
        await receive(JSON.parse(text));
      } catch {
        socket.close(1_007, "messages must be valid JSON");
      }
    };
    socket.on("message", (data) => void take(String(data)));
  });
  signal.addEventListener("abort", () => [() => engine?.terminate(), () => sockets.close()].forEach((end) => end()));
  await once(sockets, "listening").catch((cause: unknown) => {
    throw new CommandError(`Cannot listen on port ${port}, which may be in use. Choose another port with --port.`, {
      cause,
    });
  });
  return `ws://127.0.0.1:${(sockets.address() as AddressInfo).port}${path}`;
}
