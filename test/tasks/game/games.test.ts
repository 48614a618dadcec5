import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, parseEther } from "ethers";
import { buildCompilations } from "../../../deploy/build/compilation";
import { Explorer } from "../../../deploy/publish/explorer";
import { publishSources, type PublishedSource } from "../../../deploy/publish/publishSources";
import { resultOf, type Table } from "../../../tasks/game/play";
import type { RegisteredGame } from "../../../tasks/game/register";
import { terminalLiarsDice } from "../../../tasks/game/liarsDice";
import { terminalTicTacToe } from "../../../tasks/game/ticTacToe";
import { openSession } from "../../../tasks/session";
import { rulesSubject } from "../../../tasks/verify/verifyGame";
import { startExplorerStub } from "../../support/endpoints/explorerStub";
import { errorMessageOf, run, deployed, type TasksFixture } from "../support";

const WAGER = parseEther("0.5");
/** Accounts of the local network that play. */
const ALICE = "7";
const BOB = "8";
const CAROL = "9";

/** Session 1 of tic-tac-toe, for half a BNB, joined by both. */
async function begun(): Promise<TasksFixture> {
  const fixture = await deployed();
  await run(fixture.file, "game:play", { from: ALICE, game: "1", stake: "0.5" });
  await run(fixture.file, "game:play", { from: BOB, session: "1" });
  return fixture;
}

const play = (file: string, from: string, args: Readonly<Record<string, unknown>>): Promise<Table> =>
  run<Table>(file, "game:play", { from, session: "1", ...args });

describe("game:* tasks", () => {
  it("register a game from a deployed rules address, or deploy the named rules contract first", async () => {
    const { file, deployment } = await loadFixture(deployed);
    const before = (await deployment.games?.registry.gameCount()) ?? 0n;
    const rules = deployment.deploymentFile.contracts.TicTacToe?.address ?? "";
    const first = await run<RegisteredGame>(file, "game:register", {
      callGas: "200000",
      rules,
      rake: "2.5",
      uri: "ipfs://x",
      from: ALICE,
    });
    expect(first.gameId).to.equal(before + 1n);
    const contract = { contract: "TicTacToe", from: ALICE, noCompile: true };
    const again = { ...contract, callGas: "200000" };
    const taken = run(file, "game:register", { ...again, expect: String(first.gameId) });
    expect(await errorMessageOf(taken)).to.contain(`the next game gets the number ${before + 2n}`);
    const second = await run<RegisteredGame>(file, "game:register", { ...again, expect: String(before + 2n) });
    expect(second.gameId).to.equal(before + 2n);
    const game = await deployment.games?.registry.gameOf(first.gameId);
    const [, , , , , , , alice] = await ethers.getSigners();
    expect([game?.rakeBps, game?.developer, game?.rules]).to.deep.equal([250n, alice?.address, first.rules]);
    expect(await deployment.games?.registry.metadataOf(first.gameId)).to.equal("ipfs://x");
  });

  it("verify the source of a game's registered rules contract on the block explorer", async () => {
    const { file } = await loadFixture(deployed);
    const contract = "PuppetGameMock";
    const { gameId, rules } = await run<RegisteredGame>(file, "game:register", {
      callGas: "200000",
      contract,
      noCompile: true,
    });
    const session = await openSession(hre, { deployment: file, quiet: true });
    const stub = await startExplorerStub({ apiKey: "a key", chainId: "97" });
    const publish = async (game: bigint, name: string): Promise<readonly PublishedSource[]> =>
      publishSources({
        provider: ethers.provider,
        subjects: [await rulesSubject(session, { game: `${game}`, contract: name })],
        compilations: buildCompilations(hre.config.paths.artifacts),
        explorer: new Explorer({ apiKey: "a key", chainId: 97n, url: stub.url, pauseMs: 0 }),
        rounds: 3,
        pollMs: 1,
      });
    const other = await publish(gameId, "TicTacToe");
    const published = await publish(gameId, contract);
    await stub.stop();
    expect(other[0]?.reason).to.contain("does not match this build");
    expect(published).to.deep.equal([{ name: contract, address: rules, outcome: "verified" }]);
    const sent = stub.sources.get(rules);
    expect(sent?.contractname).to.equal("contracts/mocks/PuppetGameMock.sol:PuppetGameMock");
    expect(sent?.constructorArguments).to.equal("");
    expect(await errorMessageOf(rulesSubject(session, { game: "99", contract }))).to.contain("Unknown game");
  });

  it("deploy a rules contract only once for repeated registrations, and not at all if the registry would reject it", async () => {
    const { file } = await loadFixture(deployed);
    const [sender] = await ethers.getSigners();
    const transactions = async (contract: string): Promise<number> => {
      const before = (await sender?.getNonce()) ?? 0;
      await run(file, "game:register", { callGas: "200000", contract, noCompile: true }).catch(() => undefined);
      return ((await sender?.getNonce()) ?? 0) - before;
    };
    expect(await transactions("PuppetGameMock")).to.equal(2);
    expect(await transactions("PuppetGameMock")).to.equal(1);
    expect(await transactions("OperatorMock")).to.equal(0);
  });

  it("reject invalid rules, --rake and --call-gas values in game:register with readable errors", async () => {
    const { file, deployment } = await loadFixture(deployed);
    const token = deployment.deploymentFile.contracts.COSToken?.address ?? "";
    const register = (args: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "game:register", { callGas: "200000", noCompile: true, ...args }));
    const starved = run(file, "game:register", { callGas: "10000", noCompile: true, contract: "LiarsDice" });
    expect(await errorMessageOf(starved)).to.contain("--call-gas 10000");
    expect(await register({})).to.contain("--rules or --contract");
    expect(await register({ rules: token, contract: "TicTacToe" })).to.contain("--rules or --contract");
    expect(await register({ rules: token })).to.contain("Impure code");
    expect(await register({ rules: token, rake: "10.01" })).to.contain("--rake 10.01: at most 10");
    expect(await register({ rules: token, rake: "much" })).to.contain("--rake much");
    for (const callGas of ["9999", "1000001", "much"]) {
      expect(await register({ rules: token, callGas })).to.contain(`--call-gas ${callGas}`);
    }
    expect(await register({ contract: "NoSuchGame" })).to.contain("--contract NoSuchGame");
  });

  it("play a tic-tac-toe game with a wager, from opening the session to withdrawing the winnings", async () => {
    const { file, deployment } = await loadFixture(deployed);
    const opened = await run<Table>(file, "game:play", { from: ALICE, game: "1", stake: "0.5" });
    expect([opened.sessionId, opened.phase, opened.seat, opened.turn]).to.deep.equal([1n, "open", 0, undefined]);
    const joined = await play(file, BOB, {});
    expect([joined.phase, joined.seat, joined.turn]).to.deep.equal(["playing", 1, 0]);
    for (const [from, move] of [
      [ALICE, "1"],
      [BOB, "4"],
      [ALICE, "2"],
      [BOB, "5"],
    ] as const) {
      await play(file, from, { move });
    }
    const won = await play(file, ALICE, { move: "3" });
    expect([won.phase, won.owed, won.shareBps]).to.deep.equal(["settled", 2n * WAGER, [10_000n, 0n]]);
    const engine = await deployment.games?.engine.getAddress();
    const paid = await play(file, ALICE, { withdraw: true });
    expect(paid.owed).to.equal(0);
    expect(await ethers.provider.getBalance(engine ?? ZeroAddress)).to.equal(0);
    expect(await errorMessageOf(play(file, BOB, { withdraw: true }))).to.contain("Nothing owed");
  });

  it("approve and transfer both players' wagers in a game played for COS", async () => {
    const { file, deployment } = await loadFixture(deployed);
    const { token, games } = deployment;
    if (token === undefined || games === undefined) throw new Error("not the home chain");
    const vault = await ethers.getImpersonatedSigner(await token.ecosystemVault.getAddress());
    await setBalance(vault.address, parseEther("1000"));
    const [, , , , , , , alice, bob] = await ethers.getSigners();
    for (const player of [alice!, bob!]) await token.cos.connect(vault).transfer(player, WAGER);
    await run(file, "game:play", { from: ALICE, game: "1", stake: "0.5", token: "COS" });
    await play(file, BOB, {});
    expect(await token.cos.balanceOf(games.engine)).to.equal(2n * WAGER);
  });

  it("store a rock-paper-scissors commitment's secret in a file, and reveal the move from that file", async () => {
    const { file, deployment } = await loadFixture(deployed);
    // One round: whoever wins it has the pot.
    const opened = await run<Table>(file, "game:play", { from: ALICE, game: "2", stake: "0.5", setup: "0x01" });
    const both = { session: `${opened.sessionId}` };
    await play(file, BOB, both);
    expect(await errorMessageOf(play(file, ALICE, { ...both, move: "open" }))).to.contain("you have not chosen yet");
    expect(await errorMessageOf(play(file, ALICE, { ...both, move: "stone" }))).to.contain("--move stone");
    await play(file, ALICE, { ...both, move: "paper" });
    const chosen = await play(file, BOB, { ...both, move: "rock" });
    expect(chosen.turn).to.equal("anyone");
    await play(file, BOB, { ...both, move: "open" });
    const over = await play(file, ALICE, { ...both, move: "open" });
    expect([over.phase, over.owed]).to.deep.equal(["settled", 2n * WAGER]);
    expect(await deployment.games?.engine.sessionCount()).to.equal(1);
  });

  it("play a game of Liar's Dice from the hidden roll to settlement", async () => {
    const { file } = await loadFixture(deployed);
    // One die each: who loses it has lost.
    const opened = await run<Table>(file, "game:play", { from: ALICE, game: "3", stake: "0.5", setup: "0x01" });
    const both = { session: `${opened.sessionId}` };
    await play(file, BOB, both);
    for (const move of ["roll", "mix"]) for (const from of [ALICE, BOB]) await play(file, from, { ...both, move });
    const position = { players: 2, seat: 0, secretFile: "none" };
    const { state } = await play(file, ALICE, { ...both, move: "2x6" });
    expect(await terminalLiarsDice.draw({ ...position, state })).to.include("  player 0 bid 2x6");
    await play(file, BOB, { ...both, move: "doubt" });
    await play(file, BOB, { ...both, move: "show" });
    const over = await play(file, ALICE, { ...both, move: "show" });
    const loser = await play(file, BOB, { ...both, show: true });
    expect([over.phase, over.owed + loser.owed]).to.deep.equal(["settled", 2n * WAGER]);
    expect(await errorMessageOf(play(file, ALICE, { ...both, move: "2" }))).to.contain("--move 2");
  });

  it("show a session without joining it, and credit the wager back to a player who leaves before the start", async () => {
    const { file } = await loadFixture(deployed);
    await run(file, "game:play", { from: ALICE, game: "1", stake: "0.5" });
    for (const without of ["leave", "expire", "withdraw"]) await errorMessageOf(play(file, BOB, { [without]: true }));
    const seen = await play(file, BOB, { show: true });
    expect([seen.phase, seen.seat, seen.accounts.length]).to.deep.equal(["open", undefined, 1]);
    const left = await play(file, ALICE, { leave: true });
    expect([left.phase, left.owed]).to.deep.equal(["voided", WAGER]);
  });

  it("let any account settle a session with --expire after a player misses the move deadline", async () => {
    const { file } = await loadFixture(begun);
    expect(await errorMessageOf(play(file, BOB, { expire: true }))).to.contain("Move still due");
    await time.increase(301);
    const decided = await play(file, CAROL, { expire: true });
    expect(decided.phase).to.equal("settled");
    expect((await play(file, BOB, { show: true })).owed).to.equal(2n * WAGER);
    expect(await errorMessageOf(play(file, ALICE, { move: "1" }))).to.contain("Wrong phase");
  });

  it("reject invalid game:play options and moves with readable errors", async () => {
    const { file } = await loadFixture(begun);
    const rejected = (args: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "game:play", { from: CAROL, ...args }));
    expect(await rejected({})).to.contain("either --game to open");
    expect(await rejected({ game: "1", session: "1" })).to.contain("either --game to open");
    expect(await rejected({ session: "0" })).to.contain("--session 0");
    expect(await rejected({ session: "99" })).to.contain("there is no such session");
    expect(await rejected({ game: "99" })).to.contain("Unknown game (gameId 99)");
    expect(await rejected({ game: "1", players: "17" })).to.contain("--players 17");
    expect(await rejected({ game: "1", players: "3" })).to.contain("Start rejected");
    expect(await rejected({ game: "1", stake: "x" })).to.contain("--stake x");
    expect(await rejected({ game: "1", life: "299" })).to.contain("Session life out of range");
    expect(await rejected({ game: "1", life: "999999999999" })).to.contain("--life 999999999999");
    expect(await rejected({ game: "1", setup: "0x1" })).to.contain("--setup 0x1");
    expect(await rejected({ game: "1", invite: "0x12" })).to.contain("--invite 0x12");
    expect(await rejected({ session: "1", move: "1" })).to.contain("Not seated");
    expect(await errorMessageOf(play(file, ALICE, { move: "10" }))).to.contain("--move 10");
    expect(await errorMessageOf(play(file, BOB, { move: "1" }))).to.contain("Move rejected");
  });

  it("print the winner, or each player's share of the pot", () => {
    expect(resultOf({ shareBps: [0n, 10_000n], seat: 1 })).to.equal("you won");
    expect(resultOf({ shareBps: [0n, 10_000n], seat: 0 })).to.equal("player 1 won");
    expect(resultOf({ shareBps: [3_333n, 0n, 6_667n], seat: 2 })).to.equal(
      "the pot is shared: player 0 33.33 %, you 66.67 %",
    );
  });

  it("draw the tic-tac-toe board with numbers in its free cells", async () => {
    // X in the middle and the corner, O above.
    const position = { state: "0x000411", players: 2, seat: 1, secretFile: "none" };
    expect(await terminalTicTacToe.draw(position)).to.deep.equal([
      "   X │ O │ 3",
      "  ───┼───┼───",
      "   4 │ X │ 6",
      "  ───┼───┼───",
      "   7 │ 8 │ 9",
      "  you are O",
    ]);
    expect(await terminalTicTacToe.move("9", position)).to.equal("0x08");
  });
});
