import { expect } from "chai";
import {
  channelDomain,
  channelId,
  closeDigest,
  initialState,
  stateDigest,
  type ChannelState,
} from "../../../protocol/game/channel";
import type { ChannelClient } from "../../../sdk/channel/channelClient";
import { messageDigest, toWire, type UnsignedMessage } from "../../../sdk/channel/messages/channelMessages";
import { MemoryStore } from "../../../sdk/store/memoryStore";
import type { StateStore } from "../../../sdk/store/stateStore";
import { memoryTransports } from "../../support/games/memoryTransport";
import { PeerLink } from "../../../sdk/transport/peerLink";
import { heapOf, take } from "../../support/games/countdown";
import {
  DEPOSIT,
  VENUE,
  atVersion,
  channelOf,
  join,
  keyOf,
  sendingBy,
  stranger,
  type Party,
  type Stranger,
} from "../../support/games/channelPlayers";
import { Witness } from "../../support/games/witness";

const DOMAIN = channelDomain(VENUE);
const WAGER = 10n;
const SETUPS = { inTurn: "0x04", anyone: "0x0401" } as const;

/** Keeps all records ever saved, as backups. */
class BackedUpStore extends MemoryStore {
  readonly backups: string[] = [];

  override async save(id: string, record: string): Promise<void> {
    this.backups.push(record);
    await super.save(id, record);
  }
}

async function restored(id: string, backup: string | undefined): Promise<StateStore> {
  const store = new MemoryStore();
  if (backup !== undefined) await store.save(id, backup);
  return store;
}

/** Plays a round to its end, from the current agreed state. */
async function playRound(clients: readonly [ChannelClient, ChannelClient], setup: string): Promise<void> {
  for (;;) {
    const { version: before, gameState } = clients[0].state;
    if (gameState === "0x") await clients[0].begin({ stake: WAGER, setup });
    else if (heapOf(gameState) === 0) await clients[1].settle();
    else await clients[gameState.startsWith("00", 4) || heapOf(gameState) === 4 ? 0 : 1].play(take(1));
    await atVersion(clients, before + 1n);
    if (heapOf(gameState === "0x" ? "0x01" : gameState) === 0) return;
  }
}

describe("ChannelClient: restoring from an old backup", () => {
  for (const me of [0, 1]) {
    for (const [title, setup] of Object.entries(SETUPS)) {
      it(`never signs two different states with one version after participant ${me} restores any backup (${title === "inTurn" ? "moves in turn" : "moves in any order"}) [CLIENT-1]`, async () => {
        const channel = channelOf(2);
        const store = new BackedUpStore();
        const witness = new Witness(me);
        const ends = memoryTransports();
        const links = ends.map(
          (end, at) => new PeerLink(at === me ? sendingBy(end, (text) => end.send(witness.note(text))) : end),
        );
        const seat = (at: number, given: StateStore): Promise<Party> =>
          join(channel, at, new Map([[1 - at, links[at] as PeerLink]]), { store: given });
        const peer = await seat(1 - me, new MemoryStore());
        let own = await seat(me, store);
        const clients = (): [ChannelClient, ChannelClient] =>
          me === 0 ? [own.client, peer.client] : [peer.client, own.client];
        await playRound(clients(), setup);
        const backups = [undefined, ...store.backups];
        expect(backups.length).to.be.greaterThan(6);
        for (const backup of backups) {
          await own.client.leaveChannel();
          own = await seat(me, await restored(own.client.id, backup));
          await own.client.ready();
          expect(own.client.agreed).to.deep.equal(peer.client.agreed);
          await playRound(clients(), setup);
        }
        witness.check();
        expect(witness.seen.size).to.equal(Number(own.client.state.version));
      });
    }
  }

  it("recovers its signed cooperative close from the peer after restoring a backup that predates it [CLIENT-3]", async () => {
    const channel = channelOf(2);
    const store = new BackedUpStore();
    const links = memoryTransports().map((end) => new PeerLink(end)) as [PeerLink, PeerLink];
    const peer = await join(channel, 1, new Map([[0, links[1]]]));
    const own = await join(channel, 0, new Map([[1, links[0]]]), { store });
    await playRound([own.client, peer.client], SETUPS.inTurn);
    const before = store.backups.at(-1);
    await own.client.close();
    await own.client.leaveChannel();
    const again = await join(channel, 0, new Map([[1, links[0]]]), { store: await restored(own.client.id, before) });
    expect(again.client.isEnding).to.equal(false);
    await again.client.ready();
    expect(again.client.isEnding).to.equal(true);
    expect(again.client.signedClose).to.deep.equal(own.client.signedClose);
  });
});

/** A channel of three with one restored participant, in which the test sends the others' messages. */
interface Table {
  readonly client: ChannelClient;
  readonly store: StateStore;
  /** Simulated peers by participant; empty at the restored one's index. */
  readonly peers: readonly Stranger[];
  /**
   * Waits until the restored participant has read all messages of a peer; resolves to the messages of a type that the
   * peer received.
   */
  heardOf(peer: number, type: string): Promise<readonly Record<string, unknown>[]>;
}

const channel = channelOf(3);
const ID = channelId(channel, VENUE);

async function signed(by: number, state: ChannelState): Promise<string> {
  return keyOf(by).sign(stateDigest(state, DOMAIN));
}

async function agreedBy(players: readonly number[], state: ChannelState): Promise<unknown> {
  if (state.version === 0n) return { state, signatures: [] };
  return { state, signatures: await Promise.all(players.map((player) => signed(player, state))) };
}

async function hello(
  state: ChannelState,
  pending: {
    readonly proposer: number;
    readonly step: unknown;
    readonly state: ChannelState;
    by: number[];
  } | null = null,
): Promise<unknown> {
  const signatures = await Promise.all(
    [0, 1, 2].map((player) => (pending?.by.includes(player) ? signed(player, pending.state) : null)),
  );
  const signedPending =
    pending === null ? null : { proposer: pending.proposer, step: pending.step, state: pending.state, signatures };
  return toWire({
    type: "hello",
    agreed: await agreedBy([0, 1, 2], state),
    pending: signedPending,
    closing: null,
    reply: false,
  });
}

async function message(by: number, unsigned: UnsignedMessage): Promise<unknown> {
  return toWire({ ...unsigned, signature: await keyOf(by).sign(messageDigest(ID, unsigned)) });
}

async function restoredTable(me: number): Promise<Table> {
  const peers: Stranger[] = [];
  const links = new Map<number, PeerLink>();
  for (const peer of [0, 1, 2]) {
    const [theirs, mine] = memoryTransports();
    peers.push(stranger(theirs, channel));
    if (peer !== me) links.set(peer, new PeerLink(mine));
  }
  const { client, store } = await join(channel, me, links);
  return {
    client,
    store,
    peers,
    async heardOf(peer, type) {
      const { heard, say, next } = peers[peer] as Stranger;
      // Messages are read in order, so the answer to this one comes last.
      say("nonsense");
      await next("refuse");
      return heard.filter(({ body }) => body.type === type).map(({ body }) => body);
    },
  };
}

const INITIAL = initialState(channel, VENUE);
/** State with a heap of 9 in which anyone may move, so the first participant proposes. */
const BEGUN: ChannelState = { ...INITIAL, version: 1n, stake: WAGER, gameState: "0x09ff0300" };
const taken = (count: number): ChannelState => ({ ...BEGUN, version: 2n, gameState: `0x0${9 - count}ff0300` });
const moveOf = (player: number, count: number): { kind: "move"; player: number; move: string } => ({
  kind: "move",
  player,
  move: take(count),
});

describe("ChannelClient: after a restore from a backup, waiting for every peer's latest state before signing", () => {
  it("proposes the same state again if a peer shows that it proposed one before the restore, and only then proposes a new move", async () => {
    const { client, peers, heardOf } = await restoredTable(0);
    const [, one, two] = peers as [Stranger, Stranger, Stranger];
    // The third participant does not know of the second one's proposed move.
    two.say(await hello(BEGUN));
    two.say(await message(2, { type: "request", version: 1n, step: moveOf(2, 3) }));
    expect(await heardOf(2, "propose")).to.deep.equal([]);
    one.say(await hello(BEGUN, { proposer: 0, step: moveOf(1, 1), state: taken(1), by: [0, 1] }));
    const proposed = (await two.next("propose")) as { state: unknown; signature: string };
    expect(proposed.state).to.deep.equal(toWire(taken(1)));
    expect(proposed.signature).to.equal(await signed(0, taken(1)));
    // Then the requested move.
    two.say(toWire({ type: "signed", version: 2n, signature: await signed(2, taken(1)) }));
    const { state } = (await two.next("propose")) as { state: unknown };
    expect(state).to.deep.equal(toWire({ ...taken(4), version: 3n }));
    expect(client.state).to.deep.equal(taken(1));
  });

  it("rejects a proposal with OLD_VERSION if a peer shows that it signed a different state of that version before the restore", async () => {
    const { client, peers, heardOf } = await restoredTable(1);
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    zero.say(await hello(BEGUN));
    const other = { type: "propose", proposer: 0, step: moveOf(2, 3), state: taken(3) };
    zero.say(toWire({ ...other, signature: await signed(0, taken(3)) }));
    expect(await heardOf(0, "signed")).to.deep.equal([]);
    two.say(await hello(taken(1)));
    const { code } = await zero.next("refuse");
    expect(code).to.equal("OLD_VERSION");
    expect(await heardOf(0, "signed")).to.deep.equal([]);
    expect(client.state).to.deep.equal(taken(1));
  });

  it("signs a proposal that arrived while it was waiting, once every peer has reported its state", async () => {
    const { client, peers } = await restoredTable(1);
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    zero.say(await hello(BEGUN));
    const proposal = { type: "propose", proposer: 0, step: moveOf(2, 1), state: taken(1) };
    zero.say(toWire({ ...proposal, signature: await signed(0, taken(1)) }));
    two.say(await hello(BEGUN));
    expect((await two.next("signed")).signature).to.equal(await signed(1, taken(1)));
    expect(client.state).to.deep.equal(BEGUN);
  });

  it("does not propose a new round if a peer reports that a round has already started on other terms", async () => {
    const { client, peers, heardOf } = await restoredTable(0);
    const [, one, two] = peers as [Stranger, Stranger, Stranger];
    const terms = { version: 0n, stake: WAGER, setup: "0x05" } as const;
    one.say(await hello(INITIAL));
    one.say(await message(1, { type: "invite", ...terms }));
    // It accepts; then only the third participant's signature is missing.
    await heardOf(1, "propose");
    two.say(await message(2, { type: "accept", ...terms }));
    expect(await heardOf(2, "propose")).to.deep.equal([]);
    two.say(await hello(BEGUN));
    await heardOf(2, "propose");
    expect(client.state).to.deep.equal(BEGUN);
    expect(await heardOf(1, "propose")).to.deep.equal([]);
  });

  it("rejects a cooperative close with outdated balances after a peer reports a newer state", async () => {
    const { client, peers, heardOf } = await restoredTable(1);
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    const balances = [DEPOSIT, DEPOSIT, DEPOSIT];
    zero.say(await hello(INITIAL));
    const signature = await keyOf(0).sign(closeDigest(ID, 0n, balances, DOMAIN));
    zero.say(toWire({ type: "close", version: 0n, balances, signature }));
    expect(await heardOf(0, "close")).to.deep.equal([]);
    const settled = { ...INITIAL, version: 4n, balances: [DEPOSIT - WAGER, DEPOSIT + 2n * WAGER, DEPOSIT - WAGER] };
    two.say(await hello(settled));
    expect((await zero.next("refuse")).code).to.equal("WRONG_BALANCES");
    expect(await heardOf(2, "close")).to.deep.equal([]);
    expect(client.isEnding).to.equal(false);
    expect(client.state).to.deep.equal(settled);
  });
});

describe("ChannelClient: out-of-order messages among three participants", () => {
  /** Seats the second participant in a round, with a request for a move. */
  async function requesting(): Promise<Table & { readonly played: Promise<void> }> {
    const table = await restoredTable(1);
    const [zero, , two] = table.peers as [Stranger, Stranger, Stranger];
    for (const peer of [zero, two]) peer.say(await hello(BEGUN));
    const played = table.client.play(take(1));
    await zero.next("request");
    return { ...table, played };
  }

  it("resends its move, with the latest state version, to the participant that orders moves after that one restores a backup", async () => {
    const { client, peers } = await requesting();
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    two.say(await hello(BEGUN, { proposer: 0, step: moveOf(2, 3), state: taken(3), by: [0] }));
    two.say(await hello(taken(3)));
    await atVersion([client], 2n);
    zero.say(await hello(BEGUN));
    expect(await zero.next("request")).to.deep.include({ version: "2", step: moveOf(1, 1) });
  });

  it("ignores a peer's late rejection of its move if it has already signed the state that contains the move", async () => {
    const { client, peers, played, heardOf } = await requesting();
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    two.say(await hello(BEGUN, { proposer: 0, step: moveOf(1, 1), state: taken(1), by: [0] }));
    await zero.next("signed");
    zero.say(await message(0, { type: "refuse", of: "request", version: 1n, code: "ILLEGAL_MOVE" }));
    await heardOf(0, "signed");
    two.say(await hello(taken(1)));
    await played;
    expect(client.state).to.deep.equal(taken(1));
  });

  it("signs a peer's cooperative close while its own proposal to cancel an unwanted round start is still pending", async () => {
    const { peers, heardOf } = await restoredTable(1);
    const [zero, , two] = peers as [Stranger, Stranger, Stranger];
    two.say(await hello(INITIAL));
    const step = { kind: "begin", stake: WAGER, setup: "0x0901" };
    zero.say(await hello(INITIAL, { proposer: 0, step, state: BEGUN, by: [0] }));
    expect((await two.next("propose")).step).to.deep.equal({ kind: "void" });
    const { balances } = INITIAL;
    const signature = await keyOf(2).sign(closeDigest(ID, 0n, balances, DOMAIN));
    two.say(toWire({ type: "close", version: 0n, balances, signature }));
    expect(await heardOf(2, "close")).to.have.length(1);
  });
});
