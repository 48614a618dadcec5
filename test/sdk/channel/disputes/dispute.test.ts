import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import type { JsonRpcSigner } from "ethers";
import { channelDomain, closeDigest, type SignedClose, type SignedState } from "../../../../protocol/game/channel";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import type { ChannelContract } from "../../../../sdk/channel/disputes/channelContract";
import { Dispute, type DisputeStep } from "../../../../sdk/channel/disputes/dispute";
import { DEPOSIT } from "../../../support/contracts/stateChannels";
import { failureOf } from "../../../support/failures";
import { atVersion, join, keyOf, mesh, signatures, type Party } from "../../../support/games/channelPlayers";
import { channelOnChain } from "./channelOnChain";

const CHALLENGE_SECONDS = 3_600n;
const WAGER = 100n;

interface Seat {
  readonly client: ChannelClient;
  readonly dispute: Dispute;
  readonly account: JsonRpcSigner;
  readonly history: SignedState[];
}

interface Scene {
  readonly contract: ChannelContract;
  readonly seats: readonly [Seat, Seat];
}

/** Opens a funded channel between two connected participants. */
async function scene(): Promise<Scene> {
  const { channel, venue, accounts, rules, contract } = await channelOnChain();
  const links = mesh(2);
  const seats = await Promise.all(
    accounts.map(async (account, me): Promise<Seat> => {
      const history: SignedState[] = [];
      const { client }: Party = await join(channel, me, links[me]!, {
        venue,
        rules,
        onEvent: ({ kind }) => void (kind === "agreed" && history.push(client.agreed)),
      });
      return { client, dispute: new Dispute(client, contract, rules, account), account, history };
    }),
  );
  for (const [me, { account }] of seats.entries()) await contract.deposit(account, me);
  expect(await contract.opened(1, new AbortController().signal)).to.equal(true);
  return { contract, seats: seats as unknown as readonly [Seat, Seat] };
}

/** Plays these cells in turn. */
async function play({ seats }: Scene, cells: readonly string[]): Promise<void> {
  await seats[0].client.begin({ stake: WAGER, setup: "0x" });
  for (const [turn, cell] of cells.entries()) {
    const version = BigInt(turn) + 1n;
    const seat = seats[turn % 2] as Seat;
    await atVersion([seat.client], version);
    await seat.client.play(cell);
  }
  for (const { client } of seats) {
    await atVersion([client], BigInt(cells.length) + 1n);
  }
}

const FIRST_WINS = ["0x00", "0x03", "0x01", "0x04", "0x02"];

async function kindOf(step: Promise<DisputeStep>): Promise<string> {
  return (await step).kind;
}

describe("Dispute: settling a state channel on chain", () => {
  it("continues a stalled channel game on chain, and awards the wager if the opponent misses the move deadline", async () => {
    const it = await scene();
    const [first, second] = it.seats;
    await play(it, FIRST_WINS.slice(0, 2));
    await first.dispute.challenge();
    expect(await failureOf(first.client.play("0x01"))).to.equal("STOPPED");
    await time.increase(CHALLENGE_SECONDS + 1n);
    const mine = await first.dispute.act();
    if (mine.kind !== "move") throw new Error(mine.kind);
    expect(await kindOf(second.dispute.act())).to.equal("wait");
    await first.dispute.play(mine.state, "0x01");
    // The second participant finds a disputed state in the logs that it never signed.
    const theirs = await second.dispute.step();
    if (theirs.kind !== "move") throw new Error(theirs.kind);
    expect(theirs.state.gameState).not.to.equal(second.client.state.gameState);
    expect(await kindOf(first.dispute.act())).to.equal("wait");
    await time.increase(CHALLENGE_SECONDS + 1n);
    expect(await kindOf(first.dispute.act())).to.equal("expire");
    expect(await it.contract.payouts()).to.deep.equal([DEPOSIT + WAGER, DEPOSIT - WAGER]);
  });

  it("awards the wager to the opponent if the first on-chain move after the challenge period is not played in time", async () => {
    const it = await scene();
    const [first, second] = it.seats;
    await play(it, FIRST_WINS.slice(0, 2));
    await second.dispute.challenge();
    await time.increase(CHALLENGE_SECONDS + 1n);
    const step = await second.dispute.step();
    expect(step.kind).to.equal("wait");
    await time.increase(CHALLENGE_SECONDS);
    expect(await kindOf(second.dispute.act())).to.equal("expire");
    expect(await it.contract.payouts()).to.deep.equal([DEPOSIT - WAGER, DEPOSIT + WAGER]);
    expect(first.client.state.version).to.equal(3n);
  });

  it("responds to a challenge that uses an outdated state, then submits the cooperative close that both players signed", async () => {
    const it = await scene();
    const [first, second] = it.seats;
    await play(it, FIRST_WINS);
    await second.client.settle();
    await atVersion([first.client], 7n);
    await it.contract.challenge(second.account, second.history[0] as SignedState);
    await first.client.close();
    const closed = first.client.signedClose as SignedClose;
    const digest = closeDigest(it.contract.id, 7n, closed.balances, channelDomain(it.contract.venue));
    expect(signatures.recover(digest, closed.signatures[1] as string)).to.equal(keyOf(1).address.toLowerCase());
    // The answer comes first: it costs less gas, and is enough.
    expect((await first.dispute.act()).kind).to.equal("respond");
    // Of two that submit the closing at once, the slower one does not fail.
    const steps = await Promise.all(it.seats.map(({ dispute }) => dispute.act()));
    expect(steps.map(({ kind }) => kind)).to.deep.equal(["close", "close"]);
    expect(await it.contract.payouts()).to.deep.equal([DEPOSIT + WAGER, DEPOSIT - WAGER]);
  });

  it("automatically responds to a challenge that uses an outdated state, and concludes the channel, while guard() runs", async () => {
    const it = await scene();
    const [first, second] = it.seats;
    await play(it, FIRST_WINS);
    await it.contract.challenge(second.account, second.history[0] as SignedState);
    const seen: string[] = [];
    const errors: unknown[] = [];
    const { signal } = new AbortController();
    let passing: Promise<unknown> | undefined;
    const onStep = ({ kind }: DisputeStep): void => {
      if (seen.at(-1) !== kind) seen.push(kind);
      if (kind === "wait") passing ??= time.increase(CHALLENGE_SECONDS + 1n);
    };
    await first.dispute.guard({ everyMs: 1, signal, onStep, onError: (error) => errors.push(error) });
    await passing;
    expect(seen[0]).to.equal("respond");
    expect(seen.slice(-2)).to.deep.equal(["conclude", "closed"]);
    expect(errors).to.deep.equal([]);
  });

  it("reports the contract's custom error, such as WrongChannelPhase or NothingOwed, when a call reverts", async () => {
    const it = await scene();
    const [first] = it.seats;
    expect(await failureOf(it.contract.deposit(first.account, 0))).to.equal("WrongChannelPhase");
    expect(await failureOf(it.contract.conclude(first.account, first.client.state))).to.equal("WrongChannelPhase");
    expect(await failureOf(it.contract.withdraw(first.account, first.account.address))).to.equal("NothingOwed");
  });
});
