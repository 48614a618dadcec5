import { expect } from "chai";
import { WebSocket } from "ws";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import { servePeers, type PeerServer } from "../../../../sdk/transport/webSocketServer";
import type { SocketLike } from "../../../../sdk/transport/reconnectingSocket";
import { WebSocketTransport, keepConnected } from "../../../../sdk/transport/webSocketTransport";
import { take } from "../../../support/games/countdown";
import { DEPOSIT, atVersion, channelOf, clientsOf, join, type Party } from "../../../support/games/channelPlayers";

const WAGER = 100n;
/**
 * Setups by order of moves. A second byte lets anyone move: then the second participant requests its steps from the
 * first.
 */
const SETUPS = { inTurn: "0x03", anyone: "0x0301" } as const;
/** Message types sent in these rounds, by participant. */
const MESSAGES = [
  ["hello", "invite", "propose", "signed", "close"],
  ["hello", "invite", "accept", "propose", "signed", "request", "close"],
] as const;

/** Breaks the connection instead of sending the first message of a type. */
class Cutter {
  cut = 0;

  constructor(private readonly type: string) {}

  /** True if this text is the lost one. */
  isLost(text: string): boolean {
    const { body } = JSON.parse(text) as { readonly body: { readonly type: string } };
    if (this.cut > 0 || body.type !== this.type) return false;
    this.cut += 1;
    return true;
  }

  wrap(socket: WebSocket): SocketLike {
    const send = (text: string): void => {
      if (this.isLost(text)) socket.terminate();
      else socket.send(text);
    };
    return {
      get readyState() {
        return socket.readyState;
      },
      send,
      close: () => socket.close(),
      addEventListener: socket.addEventListener.bind(socket) as unknown as SocketLike["addEventListener"],
    };
  }
}

type Wrap = (socket: WebSocket) => SocketLike;
const asItIs: Wrap = (socket) => socket as unknown as SocketLike;

/** The serving end, with wrapped sockets. */
class ServingTransport extends WebSocketTransport {
  constructor(private readonly wrap: Wrap) {
    super();
  }

  override attach(socket: SocketLike): void {
    super.attach(this.wrap(socket as unknown as WebSocket));
  }
}

describe("ChannelClient: dropped WebSocket connections", () => {
  let server: PeerServer;
  let stopped: AbortController;

  beforeEach(() => {
    stopped = new AbortController();
  });

  afterEach(async () => {
    stopped.abort();
    await server.close();
  });

  /** Connects participant 0, which serves, and participant 1, each with its sockets wrapped. */
  async function seated(wraps: readonly [Wrap, Wrap], channels = [channelOf(2)]): Promise<Party[][]> {
    const [serving, connecting] = wraps;
    const transport = new ServingTransport(serving);
    server = await servePeers(new Map([["/one", transport]]));
    const url = `ws://127.0.0.1:${server.port}/one`;
    const client = keepConnected(() => connecting(new WebSocket(url)), stopped.signal);
    const links = [new PeerLink(transport), new PeerLink(client)];
    return Promise.all(
      channels.map((channel) => Promise.all(links.map((link, me) => join(channel, me, new Map([[1 - me, link]]))))),
    );
  }

  /** Plays two rounds, one with each setup, and closes the channel. */
  async function playAll([one, two]: readonly [ChannelClient, ChannelClient]): Promise<void> {
    await Promise.all([one.begin({ stake: WAGER, setup: SETUPS.inTurn }), atVersion([one, two], 1n)]);
    await Promise.all([one.play(take(1)), atVersion([one, two], 2n)]);
    await Promise.all([two.play(take(2)), atVersion([one, two], 3n)]);
    await Promise.all([two.settle(), atVersion([one, two], 4n)]);
    await Promise.all([two.begin({ stake: WAGER, setup: SETUPS.anyone }), atVersion([one, two], 5n)]);
    await Promise.all([two.play(take(3)), atVersion([one, two], 6n)]);
    await Promise.all([one.settle(), atVersion([one, two], 7n)]);
    await Promise.all([one.close(), two.close()]);
    expect(one.signedClose?.balances).to.deep.equal([DEPOSIT - 2n * WAGER, DEPOSIT + 2n * WAGER]);
    expect(two.signedClose).to.deep.equal(one.signedClose);
  }

  for (const [participant, types] of MESSAGES.entries()) {
    for (const type of types) {
      it(`completes two rounds and closes the channel if the connection drops as the player at index ${participant} sends its "${type}" message`, async () => {
        const cutter = new Cutter(type);
        const cutting: Wrap = (socket) => cutter.wrap(socket);
        const [parties] = (await seated(participant === 0 ? [cutting, asItIs] : [asItIs, cutting])) as [Party[]];
        await playAll(clientsOf(parties));
        expect(cutter.cut).to.equal(1);
        for (const { events } of parties) expect(events.filter(({ kind }) => kind === "fault")).to.deep.equal([]);
      });
    }
  }

  it("resumes two channels that share one connection after it drops", async () => {
    let broken: WebSocket | undefined;
    const breaking: Wrap = (socket) => {
      broken = socket;
      return asItIs(socket);
    };
    const seats = await seated([asItIs, breaking], [channelOf(2), channelOf(2, 2n)]);
    const [first, second] = seats as [Party[], Party[]];
    const both = [first, second].map((parties) => parties.map(({ client }) => client));
    const begun = both.map(([one]) => one?.begin({ stake: WAGER, setup: SETUPS.inTurn }));
    await Promise.all([...begun, ...both.map((clients) => atVersion(clients, 1n))]);
    broken?.terminate();
    const moved = both.map(([one], channel) => one?.play(take(channel + 1)));
    await Promise.all([...moved, ...both.map((clients) => atVersion(clients, 2n))]);
    expect(both.map(([, two]) => two?.state.gameState)).to.deep.equal(["0x02010200", "0x01010200"]);
  });
});
