import { ZeroAddress, id, toBeHex } from "ethers";
import { channelId, type Channel, type ChannelVenue } from "../../../protocol/game/channel";
import { ChannelClient } from "../../../sdk/channel/channelClient";
import type { ChannelEvent } from "../../../sdk/channel/channelEvent";
import type { ChannelOptions } from "../../../sdk/channel/channelOptions";
import { nodeSignatures } from "../../../sdk/keys/nativeSignatures";
import { MemoryStore } from "../../../sdk/store/memoryStore";
import type { StateStore } from "../../../sdk/store/stateStore";
import { memoryTransports } from "./memoryTransport";
import { PeerLink } from "../../../sdk/transport/peerLink";
import type { Transport } from "../../../sdk/transport/transport";
import { until } from "../until";
import { CountdownRules } from "./countdown";

export const signatures = nodeSignatures();
export const VENUE: ChannelVenue = { chainId: 31_337n, channels: toBeHex(0xc4a, 20) };
export const DEPOSIT = 1_000n;

/** Returns a participant's key, the same in every process. */
export function keyOf(participant: number): ReturnType<typeof signatures.keyOf> {
  return signatures.keyOf(id(`participant ${participant}`));
}

export function channelOf(players: number, nonce = 1n): Channel {
  return {
    gameId: 1n,
    rules: toBeHex(0x1234, 20),
    callGas: 1_000_000n,
    token: ZeroAddress,
    participants: Array.from({ length: players }, (_, index) => ({
      account: toBeHex(index + 1, 20),
      signer: keyOf(index).address,
      deposit: DEPOSIT,
    })),
    challengeSeconds: 3_600n,
    lifeSeconds: 360_000n,
    nonce,
  };
}

export interface Party {
  readonly client: ChannelClient;
  readonly events: ChannelEvent[];
  readonly store: StateStore;
}

export async function join(
  channel: Channel,
  me: number,
  peers: ReadonlyMap<number, PeerLink>,
  given: Partial<ChannelOptions> = {},
): Promise<Party> {
  const events: ChannelEvent[] = [];
  const options: ChannelOptions = {
    channel,
    venue: VENUE,
    key: keyOf(me),
    signatures,
    rules: new CountdownRules(),
    store: new MemoryStore(),
    peers,
    guard: undefined,
    acceptTerms: () => true,
    onEvent: (event) => void events.push(event),
    ...given,
  };
  return { client: await ChannelClient.open(options), events, store: options.store };
}

/** Returns links between all participants: `links[a].get(b)`. */
export function mesh(players: number): ReadonlyMap<number, PeerLink>[] {
  const links = Array.from({ length: players }, () => new Map<number, PeerLink>());
  for (let a = 0; a < players; a++) {
    for (let b = a + 1; b < players; b++) {
      const [one, two] = memoryTransports();
      links[a]?.set(b, new PeerLink(one));
      links[b]?.set(a, new PeerLink(two));
    }
  }
  return links;
}

/** Opens a client for each participant of a channel, each with its own store. */
export async function table(
  players: number,
  given: (me: number) => Partial<ChannelOptions> = () => ({}),
): Promise<readonly Party[]> {
  const channel = channelOf(players);
  const links = mesh(players);
  return Promise.all(links.map((peers, me) => join(channel, me, peers, given(me))));
}

export const clientsOf = (parties: readonly Party[]) =>
  parties.map(({ client }) => client) as [ChannelClient, ChannelClient];

/** Waits until each client has agreed on this version. */
export async function atVersion(clients: readonly ChannelClient[], version: bigint): Promise<void> {
  await until(`all clients are at version ${version}`, () => clients.every(({ state }) => state.version >= version));
}

/** Returns a transport that gives its outgoing texts to `send`. */
export const sendingBy = (end: Transport, send: Transport["send"]): Transport => ({
  send,
  onText: (listener) => end.onText(listener),
  onOpen: (listener) => end.onOpen(listener),
  close: () => end.close(),
});

/** A simulated participant that sends arbitrary messages over a raw transport. */
export interface Stranger {
  readonly transport: Transport;
  readonly heard: { readonly channel: string; readonly body: Record<string, unknown> }[];
  say(body: unknown): void;
  /** Resolves with the first message of a type, now or later. */
  next(type: string): Promise<Record<string, unknown>>;
}

export function stranger(transport: Transport, channel: Channel): Stranger {
  const heard: Stranger["heard"] = [];
  transport.onText((text) => void heard.push(JSON.parse(text) as Stranger["heard"][number]));
  return {
    transport,
    heard,
    say: (body) => transport.send(JSON.stringify({ channel: channelId(channel, VENUE), body })),
    next: (type) =>
      until(`a ${type} message arrives`, () => {
        const at = heard.findIndex(({ body }) => body.type === type);
        return at >= 0 && heard.splice(at, 1)[0]?.body;
      }),
  };
}
