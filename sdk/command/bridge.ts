import { randomBytes } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Wallet } from "ethers";
import { WebSocketServer, type WebSocket } from "ws";
import type { GameWithRules } from "../../protocol/api/hostedGames";
import { EngineSeat } from "../site/engineSeat";
import { keyName, returning, type KeyStore } from "../site/playerAccount";
import { ask, chainSeconds } from "../site/server";
import { apiOf } from "../site/siteL2";
import { FileStore } from "../store/fileStore";
import { CommandError } from "./commandError";
import { networkOf, serverAt, waitFor } from "./studio";

const MAX_BYTES = 8_192;

export interface BridgeOptions {
  readonly site: string;
  /** The game's path or number. */
  readonly game: string;
  /** Folder of the bridge's key and of the seats' notes. */
  readonly data: string;
  readonly port: number;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** Has the player grant a key, then serves one seat to an engine on this machine until `signal`. Returns its URL. */
export async function bridge({ site, game: path, data, port, say, signal }: BridgeOptions): Promise<string> {
  const server = serverAt(site);
  const network = await networkOf(server);
  const game = await ask<GameWithRules>(server, `/games/${path}`).catch((cause: unknown): never => {
    throw new CommandError(`${site} has no game ${path}: publish it there`, { cause });
  });
  const files = await FileStore.open(data);
  const store: KeyStore = {
    get: (name) => files.load(name),
    put: (name, value) => files.save(name, value),
    remove: async () => undefined,
  };
  const name = `bridge:${network.id}:${game.id}`;
  const key = new Wallet((await store.get(name)) ?? Wallet.createRandom().privateKey);
  await store.put(name, key.privateKey);
  const address = key.address.toLowerCase();
  const granted = async () =>
    (await apiOf(server).accountsOfKey(address)).leaves
      .filter((leaf) => leaf.kind === "Account")
      .find(({ keys }) => keys.some((each) => each.address === address && each.expiry > chainSeconds(network)));
  if ((await granted()) === undefined)
    say(`Allow it to play at ${server.origin}/account/grant?key=${address}&game=${game.id}`);
  const { owner, index } = await waitFor("the player's grant", granted);
  await store.put(keyName(network, owner), key.privateKey);
  const player = await returning(server, network, owner, store, { account: index });
  if (player === undefined)
    throw new CommandError(`the account of ${owner} has no coins: add some at ${server.origin}/wallet`);
  say(`Playing for ${owner}. If that is not you, stop, and delete ${data}`);
  const seat = new EngineSeat({ server, network, game, player, store, signal });
  await seat.resume();
  const url = await serve(seat, port, signal);
  signal.addEventListener("abort", () => void files.close());
  return url;
}

/** Listens on loopback under a secret path. Browsers name their page's origin, and are refused. */
async function serve(seat: EngineSeat, port: number, signal: AbortSignal): Promise<string> {
  const path = `/${randomBytes(16).toString("hex")}`;
  const sockets = new WebSocketServer({
    ...{ host: "127.0.0.1", port, path, maxPayload: MAX_BYTES },
    verifyClient: ({ origin }: { readonly origin: string | undefined }) => origin === undefined,
  });
  let engine: WebSocket | undefined;
  sockets.on("connection", (socket) => {
    engine?.terminate();
    engine = socket;
    const { receive, close } = seat.attach((message) => socket.send(JSON.stringify(message)));
    socket.on("error", () => socket.terminate()).on("close", close);
    socket.on("message", async (text) => {
      try {
        await receive(JSON.parse(String(text)));
      } catch {
        socket.close(1_007, "send JSON");
      }
    });
  });
  signal.addEventListener("abort", () => [() => engine?.terminate(), () => sockets.close()].forEach((end) => end()));
  await once(sockets, "listening").catch((cause: unknown) => {
    throw new CommandError(`port ${port} is taken: give another by --port`, { cause });
  });
  return `ws://127.0.0.1:${(sockets.address() as AddressInfo).port}${path}`;
}
