import { expect } from "chai";
import { SdkError } from "../../../../sdk/errors";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import type { Transport } from "../../../../sdk/transport/transport";
import { heapOf, take } from "../../../support/games/countdown";
import { DEPOSIT, channelOf, join, type Party } from "../../../support/games/channelPlayers";
import { until } from "../../../support/until";

/** Lost messages are repeated quickly here. */
const REPEAT_MS = 2;
const PLAYERS = 3;
const ROUNDS = 1_000;
/** One message of so many is lost, and one call of so many is given up at once. */
const LOST_OF = 12;
const GIVEN_UP_OF = 10;
/** One round of so many is preceded by an invitation that is withdrawn after its state was proposed. */
const WITHDRAWN_OF = 50;
/** Setups by order of moves. A second byte lets anyone move. */
const SETUPS = ["0x02", "0x0201"] as const;

type Client = Party["client"];
type Loss = (text: string, sender: number) => boolean;

/** Deterministic pseudo-random numbers from 0 to `below - 1`. */
function numbers(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Leaves out the texts that `isLost` names. */
function losing(transport: Transport, isLost: (text: string) => boolean): Transport {
  return {
    send: (text) => {
      if (!isLost(text)) transport.send(text);
    },
    onText: (listener) => transport.onText(listener),
    onOpen: (listener) => transport.onOpen(listener),
    close: () => transport.close(),
  };
}

/** Seats three at a table whose messages may get lost; `isLost` also gets the sender. */
async function lossyTable(isLost: Loss): Promise<readonly Party[]> {
  const channel = channelOf(PLAYERS);
  const links = Array.from({ length: PLAYERS }, () => new Map<number, PeerLink>());
  for (const [one, other] of [
    [0, 1],
    [0, 2],
    [1, 2],
  ] as const) {
    const ends = memoryTransports();
    links[one]?.set(other, new PeerLink(losing(ends[0], (text) => isLost(text, one))));
    links[other]?.set(one, new PeerLink(losing(ends[1], (text) => isLost(text, other))));
  }
  return Promise.all(links.map((peers, me) => join(channel, me, peers, { repeatMs: REPEAT_MS })));
}

/** Resolves when all have the same state, to which the condition applies. */
async function agreed(clients: readonly Client[], isMet: (client: Client) => boolean): Promise<void> {
  await until("all clients agree on the expected state", () =>
    clients.every((client) => client.state.version === clients[0]?.state.version && isMet(client)),
  );
}

async function codeOf(work: Promise<unknown>): Promise<string> {
  try {
    await work;
  } catch (error) {
    if (error instanceof SdkError) return error.code;
    throw error;
  }
  return "done";
}

/**
 * Loses only the next proposal's first copy, which goes to the second participant, and aborts a call at that moment. A
 * timer cannot do this reliably, because it races with the timer that repeats the lost message.
 */
function abortingAtProposal(call: AbortController): Loss {
  return (text) => {
    const isLost = !call.signal.aborted && text.includes('"type":"propose"');
    if (isLost) call.abort();
    return isLost;
  };
}

describe("ChannelClient: three players on a lossy network", () => {
  it("resolves play() only once all players have signed the move, even if a lost signature has to be recovered from a peer", async () => {
    let lost = 0;
    let isLossy = false;
    // The second participant's signature does not reach the others, so the third learns the state by a record.
    const parties = await lossyTable((text, sender) => {
      const isLost = isLossy && sender === 1 && lost === 0 && text.includes('"signed"');
      if (isLost) lost += 1;
      return isLost;
    });
    const clients = parties.map(({ client }) => client);
    const [zero, one, two] = clients as [Client, Client, Client];
    await zero.begin({ stake: 10n, setup: "0x0901" });
    await agreed(clients, ({ state }) => state.version === 1n);
    isLossy = true;
    const first = zero.play(take(1));
    await two.play(take(3));
    expect(heapOf(two.state.gameState)).to.equal(5);
    await first;
    await one.play(take(1));
    await agreed(clients, ({ state }) => state.version === 4n);
    expect([lost, heapOf(zero.state.gameState)]).to.deep.equal([1, 4]);
  });

  it(`finishes ${ROUNDS} rounds and closes the channel without a deadlock, even if some calls are aborted [CLIENT-10]`, async () => {
    const random = numbers(7);
    const randomLoss: Loss = () => random(LOST_OF) === 0;
    let loss = randomLoss;
    const parties = await lossyTable((text, sender) => loss(text, sender));
    const clients = parties.map(({ client }) => client);
    const anyone = (): Client => clients[random(PLAYERS)] as Client;
    /** Calls until it is done; sometimes the caller gives up, and reads the state again. */
    const insist = async (isOpen: () => boolean, call: (signal: AbortSignal) => Promise<void>): Promise<void> => {
      while (isOpen()) {
        const given = new AbortController();
        const called = codeOf(call(given.signal));
        if (random(GIVEN_UP_OF) === 0) setTimeout(() => given.abort(), random(3));
        await called;
        await agreed(clients, () => true);
      }
    };
    const withdrawInvitation = async (setup: string): Promise<void> => {
      const inviter = clients[1] as Client;
      const { version } = inviter.state;
      const call = new AbortController();
      loss = abortingAtProposal(call);
      expect(await codeOf(inviter.begin({ stake: 1n, setup }, call.signal))).to.equal("PEER_TIMEOUT");
      await agreed(clients, ({ state }) => state.version === version + 2n && state.gameState === "0x");
      loss = randomLoss;
    };
    for (let round = 0; round < ROUNDS; round++) {
      const setup = SETUPS[round % 2] as string;
      if (round % WITHDRAWN_OF === 0) await withdrawInvitation(setup);
      const isIdle = (): boolean => clients[0]?.state.gameState === "0x";
      await insist(isIdle, (signal) => anyone().begin({ stake: 1n, setup }, signal));
      const isRunning = (): boolean => heapOf((clients[0] as Client).state.gameState) > 0;
      await insist(isRunning, (signal) => anyone().play(take(1), signal));
      await insist(
        () => !isIdle(),
        (signal) => anyone().settle(signal),
      );
    }
    const balances = clients[0]?.state.balances ?? [];
    expect(balances.reduce((sum, each) => sum + each, 0n)).to.equal(BigInt(PLAYERS) * DEPOSIT);
    await Promise.all(clients.map((client) => client.close()));
    expect(clients.map(({ signedClose }) => signedClose?.balances)).to.deep.equal(clients.map(() => balances));
    const voided = parties[0]?.events.filter((event) => event.kind === "agreed" && event.step?.kind === "void");
    expect(voided?.length, "states that somebody no longer wanted").to.be.at.least(ROUNDS / WITHDRAWN_OF);
  });
});
