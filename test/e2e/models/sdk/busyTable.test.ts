import { setTimeout as delay } from "node:timers/promises";
import { expect } from "chai";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import { SdkError } from "../../../../sdk/errors";
import type { Rules } from "../../../../sdk/rules/rules";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import type { Transport } from "../../../../sdk/transport/transport";
import { channelOf, join, type Party } from "../../../support/games/channelPlayers";
import { CountdownRules, SimultaneousRules, heapOf, take } from "../../../support/games/countdown";
import { operationCount } from "../../../support/operationCount";
import { generator } from "../../../support/random";

const TABLES = operationCount(125);
const ROUNDS = 2;
/** A heap of 12, from which anyone may take. */
const SETUP = "0x0c01";
/** One message of so many is lost, one holds its link up, and one call of so many is given up. */
const LOST_OF = 12;
const LATE_OF = 6;
const GIVEN_UP_OF = 3;
/** A table stands still if so many messages bring no new state. */
const MAX_IDLE_MESSAGES = 3_000;

/** A table at which all call at the same time and often give up, over links that lose and delay messages. */
class BusyTable {
  private readonly stoodStill = new AbortController();
  private parties: readonly Party[] = [];
  private version: bigint | undefined;
  private idleMessages = 0;

  constructor(
    private readonly players: number,
    private readonly rules: Rules,
    private readonly random: (below: number) => number,
  ) {}

  /** Plays some rounds and closes; resolves to false if the table stands still. */
  async play(): Promise<boolean> {
    const parties = await this.seat();
    this.parties = parties;
    const closer = this.random(this.players);
    const told = await Promise.all(parties.map((party, me) => this.keepCalling(party, me === closer)));
    await Promise.all(parties.map(({ client }) => client.leaveChannel()));
    if (this.stoodStill.signal.aborted) return false;
    for (const [me, { client, events }] of parties.entries()) {
      expect(client.signedClose).to.deep.equal(parties[0]?.client.signedClose);
      const steps = events.flatMap((event) => (event.kind === "agreed" ? [event.step] : []));
      const moves = steps.filter((step) => step?.kind === "move" && step.player === me);
      expect(moves.length, "moves that their caller heard of as done or signed").to.equal(told[me]);
    }
    return true;
  }

  private seat(): Promise<Party[]> {
    const links = Array.from({ length: this.players }, () => new Map<number, PeerLink>());
    for (let one = 0; one < this.players; one++) {
      for (let other = 0; other < one; other++) {
        const ends = memoryTransports();
        links[one]?.set(other, new PeerLink(this.unreliable(ends[0])));
        links[other]?.set(one, new PeerLink(this.unreliable(ends[1])));
      }
    }
    const options = { rules: this.rules, repeatMs: 8, acceptanceMs: 100 };
    return Promise.all(links.map((peers, me) => join(channelOf(this.players), me, peers, options)));
  }

  private unreliable(end: Transport): Transport {
    let sent: Promise<unknown> = Promise.resolve();
    return {
      send: (text) => {
        this.countMessage();
        if (this.random(LOST_OF) === 0) return;
        if (this.random(LATE_OF) === 0) sent = Promise.all([sent, delay(this.random(6))]);
        sent = sent.then(() => end.send(text));
      },
      onText: (listener) => end.onText(listener),
      onOpen: (listener) => end.onOpen(listener),
      close: () => end.close(),
    };
  }

  private countMessage(): void {
    const version = this.parties[0]?.client.state.version;
    this.idleMessages = version === this.version ? this.idleMessages + 1 : 0;
    this.version = version;
    if (this.idleMessages > MAX_IDLE_MESSAGES) this.stoodStill.abort();
  }

  /** Calls until all have signed to close; resolves to the number of moves that were done, or given up when signed. */
  private async keepCalling({ client, events }: Party, isCloser: boolean): Promise<number> {
    let moves = 0;
    while (client.signedClose === undefined && !this.stoodStill.signal.aborted) {
      const rounds = events.filter((event) => event.kind === "agreed" && event.step?.kind === "settle").length;
      const given = new AbortController();
      if (this.random(GIVEN_UP_OF) === 0) setTimeout(() => given.abort(), this.random(4));
      const signal = AbortSignal.any([given.signal, this.stoodStill.signal]);
      const { gameState } = client.state;
      const isMove = gameState !== "0x" && heapOf(gameState) > 0;
      try {
        if (isMove) await client.play(take(1 + this.random(2)), signal);
        else await this.betweenMoves(client, isCloser && rounds >= ROUNDS, signal);
        if (isMove) moves += 1;
      } catch (error) {
        if (!(error instanceof SdkError)) throw error;
        if (isMove && error.context.isSigned === true) moves += 1;
        await delay(this.random(4));
      }
    }
    return moves;
  }

  private async betweenMoves(client: ChannelClient, isLast: boolean, signal: AbortSignal): Promise<void> {
    if (client.state.gameState !== "0x") await client.settle(signal);
    else if (isLast) await client.close(signal);
    else await client.begin({ stake: this.random(4) === 0 ? 2n : 1n, setup: SETUP }, signal);
  }
}

describe("ChannelClient: concurrent calls, aborted calls and lost messages", () => {
  for (const players of [2, 3]) {
    it(`closes all ${TABLES} randomized channels of ${players} players without a deadlock [CLIENT-10]`, async () => {
      const stoodStill: number[] = [];
      for (let seed = 0; seed < TABLES; seed++) {
        const rules = seed % 2 === 0 ? new SimultaneousRules() : new CountdownRules();
        if (!(await new BusyTable(players, rules, generator(seed)).play())) stoodStill.push(seed);
      }
      expect(stoodStill).to.deep.equal([]);
    });
  }
});
