import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { artifacts } from "hardhat";
import { LIVE_CALL_GAS, MAX_TICKS, TICK_GAS } from "../../../protocol/game/live";
import { checkRules } from "../../../sdk/command/checkRules";
import { CommandError } from "../../../sdk/command/commandError";
import { liveRulesOfCode } from "../../../sdk/live/liveRules";
import { temporaryFolder } from "../../support/temporaryFolder";

const DUEL = { tables: [{ seats: 2 }], items: [], live: true };

describe("cos-gamenet check: real-time games", () => {
  const file = join(temporaryFolder("live-rules-"), "rules.json");

  async function check(name: string, manifest?: typeof DUEL, callGas = LIVE_CALL_GAS): Promise<string> {
    writeFileSync(file, JSON.stringify({ ...(await artifacts.readArtifact(name)), callGas }));
    return checkRules(file, manifest);
  }

  async function rejection(name: string, manifest = DUEL, callGas?: number): Promise<string> {
    const error = await check(name, manifest, callGas).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(CommandError);
    return (error as CommandError).message;
  }

  it("accepts sound rules, and reports their highest gas use, largest world and longest match", async () => {
    const rules = await liveRulesOfCode((await artifacts.readArtifact("SoundLiveGameMock")).deployedBytecode);
    rules.tick(Uint8Array.of(0, 2), [0, 0]);
    const report = await check("SoundLiveGameMock", DUEL);
    expect(report).to.contain("2 bytes").and.contain("50 ticks");
    expect(Number(/standing used (\d+) gas/.exec(report)?.[1])).to.be.within(rules.gasUsed, 2 * rules.gasUsed);
  });

  it("tries the table sizes that the rules accept if there is no manifest", async () => {
    expect(await check("SoundLiveGameMock")).to.contain("2, 3 seats");
  });

  it("rejects a manifest with a table size for which begin reverts", async () => {
    const manifest = { ...DUEL, tables: [{ seats: 2 }, { seats: 4 }] };
    expect(await rejection("SoundLiveGameMock", manifest)).to.contain("begin reverted with Rejected(4)");
  });

  it("rejects rules that revert for an absent seat, and names the error", async () => {
    expect(await rejection("RejectsAbsentLiveGameMock")).to.contain("tick reverted with Rejected(65535)");
  });

  it("rejects rules that overflow on an extreme input, and names the tick and the inputs", async () => {
    expect(await rejection("OverflowingLiveGameMock"))
      .to.contain("OVERFLOW")
      .and.contain("tick 3 ")
      .and.contain("65534, 65534");
  });

  it("rejects rules whose tick reverts once the match is over", async () => {
    expect(await rejection("RevertsAfterEndLiveGameMock")).to.contain("Rejected(50)");
  });

  it("rejects a tick that exceeds the gas limit, and says how much it needs", async () => {
    const [, needed] = /tick needs (\d+) gas/.exec(await rejection("ExpensiveLiveGameMock")) ?? [];
    expect(Number(needed)).to.be.above(TICK_GAS);
  });

  it("rejects a world of 1,025 bytes", async () => {
    expect(await rejection("GrowingLiveGameMock")).to.contain("1025 bytes");
  });

  it("rejects final shares that do not add up to 10,000", async () => {
    expect(await rejection("BadSharesLiveGameMock")).to.match(/tick 50 .* standing .* 10000/);
  });

  it("rejects a match that does not end within the tick limit", async () => {
    expect(await rejection("EndlessLiveGameMock")).to.contain(`within ${MAX_TICKS} ticks`);
  });

  it("rejects a callGas below 1.5 times the cost of verifying a verdict", async () => {
    const [, used] = /verdict used (\d+) gas/.exec(await check("SoundLiveGameMock", DUEL)) ?? [];
    const minGas = Math.ceil(1.5 * Number(used));
    expect(Number(used)).to.be.above(10_000);
    await check("SoundLiveGameMock", DUEL, minGas);
    expect(await rejection("SoundLiveGameMock", DUEL, minGas - 1)).to.contain(`${minGas}`);
  });

  it("rejects real-time rules whose manifest lacks live", async () => {
    expect(await rejection("SoundLiveGameMock", { ...DUEL, live: false })).to.contain('Add "live": true');
  });

  it("rejects turn-based rules whose manifest has live", async () => {
    expect(await rejection("TicTacToe")).to.contain("do not inherit LiveGame");
  });
});
