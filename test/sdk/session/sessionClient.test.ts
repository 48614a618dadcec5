import { loadFixture, time, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { BrowserProvider, ZeroAddress, type AddressLike, type JsonRpcSigner } from "ethers";
import { ethers } from "hardhat";
import { GAME_ENGINE } from "../../../protocol/abi/gameEngine";
import { RuleBook } from "../../../sdk/rules/ruleBook";
import { SessionClient, type SessionSettings, type SessionView } from "../../../sdk/session/sessionClient";
import { deployGames } from "../../support/contracts/gamesFixture";
import { MeteredChain } from "../../support/endpoints/meteredChain";
import { failureOf } from "../../support/failures";
import { until } from "../../support/until";
import { browserProvider } from "../chainSupport";

const WAGER = 1_000n;
const TERMS: SessionSettings = {
  setup: "0x",
  players: 2,
  token: ZeroAddress,
  stake: WAGER,
  moveSeconds: 100,
  lifeSeconds: 10_000,
  invited: [],
};
const FIRST_WINS = ["0x00", "0x03", "0x01", "0x04", "0x02"];

/** A deployment in which every player has gold and has approved it. */
async function deployed() {
  const { engine, registry, developer, players, gold } = await deployGames();
  const rules = (await ethers.deployContract("TicTacToe")) as AddressLike;
  await registry.connect(developer).registerGame(rules, 500n, 1_000_000, "ipfs://tic-tac-toe", 0);
  const gameId = await registry.gameCount();
  const addresses = await Promise.all(players.slice(0, 3).map((player) => player.getAddress()));
  return { engine: await engine.getAddress(), gameId, gold: await gold.getAddress(), players: addresses };
}

interface Scene {
  readonly engine: string;
  readonly provider: BrowserProvider;
  readonly sessions: SessionClient;
  readonly gameId: bigint;
  readonly gold: string;
  readonly players: readonly [JsonRpcSigner, JsonRpcSigner, JsonRpcSigner];
}

async function scene(): Promise<Scene> {
  const { engine, gameId, gold, players } = await loadFixture(deployed);
  const provider = browserProvider();
  const sessions = new SessionClient(engine, provider, new RuleBook(provider));
  const signers = await Promise.all(players.map((address) => provider.getSigner(address)));
  return { engine, provider, sessions, gameId, gold, players: signers as unknown as Scene["players"] };
}

/** Creates a session that both players have joined. */
async function running({ sessions, gameId, players }: Scene): Promise<bigint> {
  const sessionId = await sessions.create(players[0], gameId, TERMS);
  await sessions.join(players[1], sessionId, TERMS);
  return sessionId;
}

describe("SessionClient", () => {
  it("reads the payouts of an old session with one request for logs, and none while it is not settled", async () => {
    const it = await scene();
    const settled = await running(it);
    const unsettled = await running(it);
    for (const [turn, move] of FIRST_WINS.entries()) await it.sessions.play(it.players[turn % 2]!, settled, move);
    await mine(1_000_000);
    using chain = new MeteredChain();
    expect(await it.sessions.payouts(unsettled, 0)).to.equal(undefined);
    expect(chain.logRequests).to.equal(0);
    expect(await it.sessions.payouts(settled, 0)).to.deep.equal([1_900n, 0n]);
    expect(chain.logRequests).to.equal(1);
  });

  it("returns a consistent snapshot of a game session even if a move lands between its reads", async () => {
    const it = await scene();
    const sessionId = await running(it);
    let hasMoved = false;
    const slow = new BrowserProvider(
      {
        request: async ({ method, params }) => {
          const [call] = (params ?? []) as { readonly data?: string }[];
          if (!hasMoved && call?.data?.startsWith(GAME_ENGINE.getFunction("stateOf")!.selector) === true) {
            hasMoved = true;
            await time.increase(10);
            await it.sessions.play(it.players[0], sessionId, "0x04");
          }
          return ethers.provider.send(method, params as unknown[]);
        },
      },
      undefined,
      { cacheTimeout: -1 },
    );
    const seen = await new SessionClient(it.engine, slow, new RuleBook(slow)).view(sessionId);
    expect(seen).to.deep.equal(await it.sessions.view(sessionId));
  });

  it("plays an on-chain game to its end and withdraws the winnings minus the rake", async () => {
    const it = await scene();
    const { sessions, players, provider } = it;
    const sessionId = await running(it);
    for (const [turn, move] of FIRST_WINS.entries()) {
      await sessions.play(players[turn % 2] as JsonRpcSigner, sessionId, move);
    }
    const { phase } = await sessions.view(sessionId);
    expect(phase).to.equal("settled");
    const pot = 2n * WAGER - (2n * WAGER * 500n) / 10_000n;
    expect(await sessions.payouts(sessionId, 0)).to.deep.equal([pot, 0n]);
    expect(await sessions.owed(players[0].address, ZeroAddress)).to.equal(pot);
    const receiver = ethers.Wallet.createRandom().address;
    await sessions.withdraw(players[0], ZeroAddress, receiver);
    expect(await provider.getBalance(receiver)).to.equal(pot);
  });

  it("joins a session and pays the ERC-20 wager that the player was shown", async () => {
    const { sessions, players, gameId, gold } = await scene();
    const sessionId = await sessions.create(players[0], gameId, { ...TERMS, token: gold });
    const token = await ethers.getContractAt("HostileERC20Mock", gold);
    const before = await token.balanceOf(players[1].address);
    await sessions.join(players[1], sessionId, { stake: WAGER, token: gold.toLowerCase() });
    expect(await token.balanceOf(players[1].address)).to.equal(before - WAGER);
    expect((await sessions.view(sessionId)).phase).to.equal("playing");
  });

  it("throws TERMS_CHANGED, and sends nothing, if the wager or token differs from the one that the player was shown", async () => {
    const { sessions, players, gameId, gold, provider } = await scene();
    const inBnb = await sessions.create(players[0], gameId, TERMS);
    const inGold = await sessions.create(players[0], gameId, { ...TERMS, token: gold });
    const nonce = await provider.getTransactionCount(players[1].address);
    const wrong = [
      [inBnb, { stake: WAGER - 1n, token: ZeroAddress }],
      [inBnb, { stake: WAGER + 1n, token: ZeroAddress }],
      [inBnb, { stake: WAGER, token: gold }],
      [inGold, { stake: WAGER - 1n, token: gold }],
      [inGold, { stake: WAGER, token: ZeroAddress }],
      [inGold, { stake: WAGER, token: players[0].address }],
    ] as const;
    for (const [sessionId, shown] of wrong) {
      expect(await failureOf(sessions.join(players[1], sessionId, shown))).to.equal("TERMS_CHANGED");
    }
    expect(await provider.getTransactionCount(players[1].address)).to.equal(nonce);
  });

  it("checks a move against the rules locally, and throws ILLEGAL_MOVE without sending a transaction", async () => {
    const it = await scene();
    const { sessions, players, provider } = it;
    const sessionId = await running(it);
    const nonce = await provider.getTransactionCount(players[0].address);
    expect(await failureOf(sessions.play(players[0], sessionId, "0x09"))).to.equal("ILLEGAL_MOVE");
    expect(await failureOf(sessions.play(players[1], sessionId, "0x01"))).to.equal("ILLEGAL_MOVE");
    expect(await provider.getTransactionCount(players[0].address)).to.equal(nonce);
  });

  it("lets any account expire a missed move after its deadline, so that the late player loses", async () => {
    const it = await scene();
    const { sessions, players } = it;
    const sessionId = await running(it);
    expect(await failureOf(sessions.expire(players[2], sessionId))).to.equal("MoveStillDue");
    await time.increase(101);
    expect(await failureOf(sessions.play(players[0], sessionId, "0x00"))).to.equal("MoveTooLate");
    await sessions.expire(players[2], sessionId);
    expect((await sessions.payouts(sessionId, 0))?.[0]).to.equal(0n);
  });

  it("leaves a session that has not started, and gets the wager credited back", async () => {
    const { sessions, players, gameId } = await scene();
    const sessionId = await sessions.create(players[0], gameId, TERMS);
    await sessions.leave(players[0], sessionId);
    expect(await sessions.owed(players[0].address, ZeroAddress)).to.equal(WAGER);
  });

  it("reports the game engine's custom error, such as WrongPhase or NotSeated, when a call reverts", async () => {
    const it = await scene();
    const { sessions, players, gameId } = it;
    const sessionId = await running(it);
    expect(await failureOf(sessions.join(players[2], sessionId, TERMS))).to.equal("WrongPhase");
    expect(await failureOf(sessions.play(players[2], sessionId, "0x00"))).to.equal("NotSeated");
    expect(await failureOf(sessions.create(players[0], gameId + 1n, TERMS))).to.equal("UnknownGame");
    expect(await failureOf(sessions.create(players[0], gameId, { ...TERMS, setup: "0x00" }))).to.equal("StartRejected");
    expect(await failureOf(sessions.withdraw(players[2], ZeroAddress, players[2].address))).to.equal("NothingOwed");
  });

  it("reports every game state to the follow callback until the session is settled", async () => {
    const it = await scene();
    const { sessions, players } = it;
    const sessionId = await running(it);
    const seen: SessionView[] = [];
    const options = {
      everyMs: 1,
      signal: new AbortController().signal,
      onChange: (session: SessionView) => void seen.push(session),
    };
    const followed = sessions.follow(sessionId, options);
    for (const [turn, move] of FIRST_WINS.entries()) {
      await until(`the follower has seen turn ${turn}`, () => seen.length > turn);
      await sessions.play(players[turn % 2] as JsonRpcSigner, sessionId, move);
    }
    await followed;
    const last = seen.at(-1);
    expect(last?.phase).to.equal("settled");
    expect(new Set(seen.map(({ state }) => state)).size).to.equal(FIRST_WINS.length + 1);
  });
});
