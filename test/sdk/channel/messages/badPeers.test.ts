import { expect } from "chai";
import {
  channelDomain,
  channelId,
  closeDigest,
  initialState,
  stateDigest,
  type ChannelState,
} from "../../../../protocol/game/channel";
import { messageDigest, toWire, type UnsignedMessage } from "../../../../sdk/channel/messages/channelMessages";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import { take } from "../../../support/games/countdown";
import {
  DEPOSIT,
  VENUE,
  atVersion,
  channelOf,
  join,
  keyOf,
  stranger,
  type Stranger,
} from "../../../support/games/channelPlayers";

const channel = channelOf(2);
const DOMAIN = channelDomain(VENUE);
const WAGER = 100n;

async function signed(by: number, state: ChannelState): Promise<string> {
  return keyOf(by).sign(stateDigest(state, DOMAIN));
}

async function message(by: number, unsigned: UnsignedMessage): Promise<unknown> {
  return toWire({ ...unsigned, signature: await keyOf(by).sign(messageDigest(channelId(channel, VENUE), unsigned)) });
}

async function proposal(proposer: number, step: unknown, state: ChannelState): Promise<unknown> {
  return toWire({ type: "propose", proposer, step, state, signature: await signed(proposer, state) });
}

interface Scene {
  readonly client: ChannelClient;
  readonly peer: Stranger;
  /** Sends a message and returns the code of its refusal; checks that the client's record has not changed. */
  rejectedWith(body: unknown): Promise<unknown>;
  /** Sends a proposal; checks that the client signs nothing but the agreed state again, two versions later. */
  voids(body: unknown): Promise<void>;
}

/** Connects an honest participant 1 with a participant 0 that sends what the test wants. */
async function scene(): Promise<Scene> {
  const [one, two] = memoryTransports();
  const peer = stranger(one, channel);
  const party = await join(channel, 1, new Map([[0, new PeerLink(two)]]));
  const { client } = party;
  peer.say(toWire({ type: "hello", agreed: client.agreed, pending: null, closing: null, reply: false }));
  await client.ready();
  return {
    client,
    peer,
    async rejectedWith(body) {
      const before = JSON.stringify(toWire(client.agreed));
      const stored = await party.store.load(client.id);
      peer.say(body);
      const { code } = await peer.next("refuse");
      expect(JSON.stringify(toWire(client.agreed))).to.equal(before);
      expect(await party.store.load(client.id)).to.equal(stored);
      return code;
    },
    async voids(body) {
      const state = { ...client.state, version: client.state.version + 2n };
      peer.say(body);
      expect(await peer.next("propose")).to.deep.equal(await proposal(1, { kind: "void" }, state));
      expect(peer.heard.filter(({ body: { type } }) => type === "signed")).to.deep.equal([]);
      peer.say(toWire({ type: "signed", version: state.version, signature: await signed(0, state) }));
      await atVersion([client], state.version);
    },
  };
}

/** As `scene`, with a running round in which the bad participant has the turn. */
async function running(setup = "0x09"): Promise<Scene> {
  const it = await scene();
  it.peer.say(await message(0, { type: "invite", version: 0n, stake: WAGER, setup }));
  await it.peer.next("accept");
  const turn = setup.length === 4 ? "00" : "ff";
  const state = {
    ...initialState(channel, VENUE),
    version: 1n,
    stake: WAGER,
    gameState: `0x${setup.slice(2, 4)}${turn}0200`,
  };
  it.peer.say(await proposal(0, { kind: "begin", stake: WAGER, setup }, state));
  await it.peer.next("signed");
  expect(it.client.state.version).to.equal(1n);
  return it;
}

/** The state after the bad participant took 3 of 9. */
const NEXT = { version: 2n, gameState: "0x06010200" };
const MOVE = { kind: "move", player: 0, move: take(3) };

describe("ChannelClient: malicious peers", () => {
  for (const [title, body] of [
    ["not an object", 7],
    ["an unknown type", { type: "pay" }],
    ["a missing field", { type: "signed", version: "1" }],
    ["an extra field", { type: "signed", version: "1", signature: `0x${"00".repeat(64)}`, more: 1 }],
    [
      "a version that is a JSON number instead of a string",
      { type: "signed", version: 1, signature: `0x${"00".repeat(64)}` },
    ],
    [
      "a version that exceeds 64 bits",
      { type: "signed", version: "18446744073709551616", signature: `0x${"00".repeat(64)}` },
    ],
    ["a negative version", { type: "signed", version: "-1", signature: `0x${"00".repeat(64)}` }],
    ["a signature of 65 bytes instead of 64", { type: "signed", version: "1", signature: `0x${"00".repeat(65)}` }],
    ["an unknown rejection code", { type: "refuse", of: "", version: "0", code: "toString", signature: null }],
  ] as const) {
    it(`rejects a malformed message (${title}) with GARBAGE`, async () => {
      const { rejectedWith } = await scene();
      expect(await rejectedWith(body)).to.equal("GARBAGE");
    });
  }

  it("rejects a proposed illegal move with ILLEGAL_MOVE", async () => {
    const { rejectedWith, client } = await running();
    const state = { ...client.state, version: 2n, gameState: "0x05010200" };
    expect(await rejectedWith(await proposal(0, { ...MOVE, move: take(4) }, state))).to.equal("ILLEGAL_MOVE");
  });

  it("cancels, instead of signing, a proposed move that the peer falsely attributes to this client [CLIENT-4]", async () => {
    const { voids, client } = await running("0x0901");
    const state = { ...client.state, version: 2n, gameState: "0x06ff0200" };
    await voids(await proposal(0, { ...MOVE, player: 1 }, state));
  });

  it("rejects a proposed move that changes the balances with WRONG_BALANCES [CLIENT-2]", async () => {
    const { rejectedWith, client } = await running();
    const state = { ...client.state, ...NEXT, balances: [DEPOSIT + 1n, DEPOSIT - 1n] };
    expect(await rejectedWith(await proposal(0, MOVE, state))).to.equal("WRONG_BALANCES");
    const many = { ...state, balances: [DEPOSIT, DEPOSIT, 0n] };
    expect(await rejectedWith(await proposal(0, MOVE, many))).to.equal("WRONG_BALANCES");
  });

  it("rejects a proposed move that changes the round's wager with WRONG_STAKE", async () => {
    const { rejectedWith, client } = await running();
    expect(await rejectedWith(await proposal(0, MOVE, { ...client.state, ...NEXT, stake: 0n }))).to.equal(
      "WRONG_STAKE",
    );
  });

  it("rejects a proposed game state that differs from the rules' result with WRONG_GAME_STATE [CLIENT-2]", async () => {
    const { rejectedWith, client } = await running();
    const state = { ...client.state, ...NEXT, gameState: "0x06000200" };
    expect(await rejectedWith(await proposal(0, MOVE, state))).to.equal("WRONG_GAME_STATE");
  });

  it("rejects a state of another channel with UNKNOWN_CHANNEL", async () => {
    const { rejectedWith, client } = await running();
    const state = { ...client.state, ...NEXT, channelId: channelId(channelOf(2, 2n), VENUE) };
    expect(await rejectedWith(await proposal(0, MOVE, state))).to.equal("UNKNOWN_CHANNEL");
  });

  it("rejects a proposal for an old state version with OLD_VERSION, and sends the peer the latest state", async () => {
    const { rejectedWith, client, peer } = await running();
    peer.heard.length = 0;
    const state = { ...client.state, balances: [DEPOSIT + 1n, DEPOSIT - 1n] };
    expect(await rejectedWith(await proposal(0, MOVE, state))).to.equal("OLD_VERSION");
    expect((await peer.next("hello")).agreed).to.deep.equal(toWire(client.agreed));
  });

  it("rejects a proposal with an invalid signature with BAD_SIGNATURE", async () => {
    const { rejectedWith, client } = await running();
    const state = { ...client.state, ...NEXT };
    const honest = (await proposal(0, MOVE, state)) as object;
    for (const signature of [
      await signed(1, state),
      await keyOf(0).sign(stateDigest(state, channelDomain({ ...VENUE, chainId: 1n }))),
      await keyOf(0).sign(stateDigest({ ...state, version: 3n }, DOMAIN)),
      `0x${"00".repeat(64)}`,
      `0x${"ff".repeat(64)}`,
    ]) {
      expect(await rejectedWith({ ...honest, signature })).to.equal("BAD_SIGNATURE");
    }
  });

  it("rejects a second, otherwise valid state for a version that it has already signed with OLD_VERSION", async () => {
    const { client, peer, rejectedWith } = await running();
    const state = { ...client.state, ...NEXT };
    peer.say(await proposal(0, MOVE, state));
    await peer.next("signed");
    const other = { ...state, gameState: "0x07010200" };
    expect(await rejectedWith(await proposal(0, { ...MOVE, move: take(2) }, other))).to.equal("OLD_VERSION");
  });

  it("rejects a valid proposal with STOPPED once it has been stopped for a dispute [CLIENT-3]", async () => {
    const { rejectedWith, client } = await running();
    const next = await proposal(0, MOVE, { ...client.state, ...NEXT });
    await client.stop();
    expect(await rejectedWith(next)).to.equal("STOPPED");
  });

  it("rejects the start of an accepted round with CLOSING once it has signed a cooperative close", async () => {
    const { peer, rejectedWith, client } = await scene();
    peer.say(await message(0, { type: "invite", version: 0n, stake: WAGER, setup: "0x09" }));
    await peer.next("accept");
    void client.close();
    await peer.next("close");
    const first = { ...client.state, version: 1n, stake: WAGER, gameState: "0x09000200" };
    const begin = await proposal(0, { kind: "begin", stake: WAGER, setup: "0x09" }, first);
    expect(await rejectedWith(begin)).to.equal("CLOSING");
  });

  it("rejects a new state with NOT_THE_PROPOSER if it comes from a participant who is not entitled to propose it", async () => {
    const { client, rejectedWith } = await running();
    const state = { ...client.state, ...NEXT };
    expect(await rejectedWith(await proposal(1, MOVE, state))).to.equal("NOT_THE_PROPOSER");
    expect(await rejectedWith({ ...((await proposal(0, MOVE, state)) as object), proposer: 2 })).to.equal(
      "NOT_THE_PROPOSER",
    );
    expect(
      await rejectedWith({ ...((await proposal(0, { ...MOVE, player: 1 }, state)) as object), proposer: 1 }),
    ).to.equal("NOT_THE_PROPOSER");
  });

  it("rejects the settlement of an unfinished round with NOT_OVER", async () => {
    const { client, rejectedWith } = await running();
    const state = {
      ...client.state,
      version: 2n,
      stake: 0n,
      balances: [DEPOSIT + WAGER, DEPOSIT - WAGER],
      gameState: "0x",
    };
    expect(await rejectedWith(await proposal(0, { kind: "settle" }, state))).to.equal("NOT_OVER");
  });

  it("cancels, instead of signing, a proposal to start a round on terms that it has not accepted", async () => {
    const { voids, peer } = await scene();
    const begun = { ...initialState(channel, VENUE), version: 1n, stake: WAGER, gameState: "0x09000200" };
    const step = { kind: "begin", stake: WAGER, setup: "0x09" };
    await voids(await proposal(0, step, begun));
    peer.say(await message(0, { type: "invite", version: 2n, stake: WAGER - 1n, setup: "0x09" }));
    await peer.next("accept");
    await voids(await proposal(0, step, { ...begun, version: 3n }));
  });

  it("rejects an invitation with a wrong signature, too high a wager or an invalid setup, or that conflicts with another", async () => {
    const { rejectedWith, peer } = await scene();
    const invitation = { type: "invite", version: 0n, stake: WAGER, setup: "0x09" } as const;
    expect(await rejectedWith(await message(1, invitation))).to.equal("BAD_SIGNATURE");
    expect(await rejectedWith(await message(0, { ...invitation, stake: DEPOSIT + 1n }))).to.equal("STAKE_TOO_HIGH");
    expect(await rejectedWith(await message(0, { ...invitation, setup: "0x" }))).to.equal("BAD_SETUP");
    peer.say(await message(0, invitation));
    await peer.next("accept");
    expect(await rejectedWith(await message(0, { ...invitation, stake: WAGER + 1n }))).to.equal("SUPERSEDED");
  });

  it("rejects a peer's request to propose a move with NOT_THE_PROPOSER, because only the first participant handles such requests", async () => {
    const { rejectedWith } = await running("0x0901");
    const request = { type: "request", version: 1n, step: MOVE } as UnsignedMessage;
    expect(await rejectedWith(await message(0, request))).to.equal("NOT_THE_PROPOSER");
  });

  it("rejects a newer state from the peer with BAD_SIGNATURE if its own signature is missing", async () => {
    const { client, rejectedWith } = await running();
    const state = { ...client.state, version: 9n, balances: [2n * DEPOSIT, 0n], stake: 0n };
    for (const signatures of [
      [await signed(0, state), await signed(0, state)],
      [await signed(0, state)],
      [],
      [await signed(0, state), `0x${"00".repeat(64)}`],
    ]) {
      const hello = { type: "hello", agreed: { state, signatures }, pending: null, closing: null, reply: false };
      expect(await rejectedWith(toWire(hello))).to.equal("BAD_SIGNATURE");
    }
  });

  it("rejects a cooperative close with wrong balances, with a wrong signature or during a round", async () => {
    const idle = await scene();
    const close = async (balances: readonly bigint[], by = 0, version = 0n): Promise<unknown> => {
      const signature = await keyOf(by).sign(closeDigest(channelId(channel, VENUE), version, balances, DOMAIN));
      return toWire({ type: "close", version, balances, signature });
    };
    expect(await idle.rejectedWith(await close([DEPOSIT + 1n, DEPOSIT - 1n]))).to.equal("WRONG_BALANCES");
    expect(await idle.rejectedWith(await close([DEPOSIT, DEPOSIT], 1))).to.equal("BAD_SIGNATURE");
    expect(idle.client.isEnding).to.equal(false);
    const { rejectedWith } = await running();
    expect(await rejectedWith(await close([DEPOSIT, DEPOSIT], 0, 1n))).to.equal("NOT_CLOSABLE");
  });

  it("still accepts and plays valid moves after rejecting invalid messages [CLIENT-5]", async () => {
    const { client, peer, rejectedWith } = await running();
    const state = { ...client.state, ...NEXT };
    await rejectedWith("garbage");
    await rejectedWith(await proposal(0, MOVE, { ...state, stake: 0n }));
    peer.say(await proposal(0, MOVE, state));
    await peer.next("signed");
    expect(client.state).to.deep.equal(state);
    const played = client.play(take(1));
    const { state: proposed } = (await peer.next("propose")) as { state: { version: string } };
    const mine = { ...state, version: 3n, gameState: "0x05000200" };
    expect(proposed).to.deep.equal(toWire(mine));
    peer.say(toWire({ type: "signed", version: 3n, signature: await signed(0, mine) }));
    await played;
    expect(client.agreed.state).to.deep.equal(mine);
  });
});

/** Connects an honest participant 0, which proposes, with a participant 1 that sends what the test wants. */
async function proposing(): Promise<Pick<Scene, "client" | "peer">> {
  const [one, two] = memoryTransports();
  const peer = stranger(two, channel);
  const { client } = await join(channel, 0, new Map([[1, new PeerLink(one)]]));
  peer.say(toWire({ type: "hello", agreed: client.agreed, pending: null, closing: null, reply: false }));
  await client.ready();
  return { client, peer };
}

describe("ChannelClient: malicious peers, when this client proposes states", () => {
  const terms = { stake: WAGER, setup: "0x09ff" };

  async function accept(peer: Stranger, accepted: { stake: bigint; setup: string }): Promise<void> {
    peer.say(await message(1, { type: "accept", version: 0n, ...accepted }));
  }

  async function sign({ client, peer }: Pick<Scene, "client" | "peer">, changes: Partial<ChannelState>): Promise<void> {
    const state = { ...client.state, ...changes };
    peer.say(toWire({ type: "signed", version: state.version, signature: await signed(1, state) }));
  }

  it("proposes the first state of a round only after the peer accepts exactly the wager and setup in the invitation", async () => {
    const { client, peer } = await proposing();
    void client.begin(terms);
    await peer.next("invite");
    await accept(peer, { ...terms, stake: WAGER - 1n });
    await accept(peer, { ...terms, setup: "0x09" });
    peer.say("garbage");
    await peer.next("refuse");
    expect(peer.heard.filter(({ body }) => body.type === "propose")).to.deep.equal([]);
    await accept(peer, terms);
    expect((await peer.next("propose")).step).to.deep.equal(toWire({ kind: "begin", ...terms }));
  });

  it("rejects the peer's attempt to cancel this client's pending move with CONFLICT", async () => {
    const it = await proposing();
    const { client, peer } = it;
    const begun = client.begin({ ...terms, setup: "0x09" });
    await peer.next("invite");
    await accept(peer, { ...terms, setup: "0x09" });
    await peer.next("propose");
    await sign(it, { version: 1n, stake: WAGER, gameState: "0x09000200" });
    await begun;
    void client.play(take(3));
    await peer.next("propose");
    peer.say(await proposal(1, { kind: "void" }, { ...client.state, version: 3n }));
    expect(await peer.next("refuse")).to.deep.include({ of: "propose", version: "3", code: "CONFLICT" });
    await sign(it, { version: 2n, gameState: "0x06010200" });
    await atVersion([client], 2n);
  });

  it("rejects a peer's request to start an unaccepted round or to play another player's move", async () => {
    const { peer } = await proposing();
    peer.say(await message(1, { type: "request", version: 0n, step: { kind: "begin", ...terms } }));
    expect((await peer.next("refuse")).code).to.equal("NOT_ACCEPTED");
    peer.say(await message(1, { type: "request", version: 0n, step: MOVE } as UnsignedMessage));
    expect((await peer.next("refuse")).code).to.equal("NOT_MY_MOVE");
  });

  it("proposes a requested move only once if the peer repeats the request", async () => {
    const it = await proposing();
    const { client, peer } = it;
    const begun = client.begin(terms);
    await peer.next("invite");
    await accept(peer, terms);
    await peer.next("propose");
    await sign(it, { version: 1n, stake: WAGER, gameState: "0x09ff0200" });
    await begun;
    const request = await message(1, {
      type: "request",
      version: 1n,
      step: { kind: "move", player: 1, move: take(1) },
    });
    peer.say(request);
    expect((await peer.next("propose")).step).to.deep.equal({ kind: "move", player: 1, move: take(1) });
    await sign(it, { version: 2n, gameState: "0x08ff0200" });
    peer.say(request);
    void client.play(take(2));
    expect((await peer.next("propose")).step).to.deep.equal({ kind: "move", player: 0, move: take(2) });
  });
});
