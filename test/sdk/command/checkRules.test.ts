import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { artifacts } from "hardhat";
import { lastPacked } from "../../../deploy/build/packedArtifacts";
import { checkRules, checkTables, readRules } from "../../../sdk/command/checkRules";
import { CommandError } from "../../../sdk/command/commandError";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { playTrials } from "../../../sdk/rules/trialGames";
import { temporaryFolder } from "../../support/temporaryFolder";
import { scaled } from "../../support/operationCount";

describe("cos-gamenet check", () => {
  const file = join(temporaryFolder("rules-"), "rules.json");
  let abi: unknown;
  let code: string;

  before(async () => {
    const artifact = await (await lastPacked())("TicTacToe");
    ({ abi, deployedBytecode: code = "" } = artifact);
  });

  const check = (content: unknown): Promise<string> => {
    writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
    return checkRules(file);
  };
  const rejectionOf = (work: Promise<unknown>): Promise<string> =>
    work.then(
      () => expect.fail("the rules were admitted"),
      (error: unknown) => {
        if (error instanceof CommandError) return error.message;
        throw error;
      },
    );
  const rejection = (content: unknown): Promise<string> => rejectionOf(check(content));

  it("accepts game rules as a Hardhat artifact, a Foundry artifact or a plain hex file", async () => {
    const size = `${code.length / 2 - 1} bytes`;
    expect(await check({ abi, deployedBytecode: code })).to.contain(size);
    expect(await check({ abi, deployedBytecode: { object: code, linkReferences: {} } })).to.contain(size);
    expect(await check(`${code.slice(2)}\n`)).to.contain(size);
  });

  it("prints the per-call gas limit, and rejects one outside the game registry's range", async () => {
    expect(await check({ deployedBytecode: code, callGas: 25_000 })).to.contain("25000 gas");
    for (const callGas of [9_999, 1_000_001]) {
      await rejection({ deployedBytecode: code, callGas });
    }
  });

  it("rejects a gas limit below 1.5 times the cost of the most expensive rules call", async () => {
    const game = await artifacts.readArtifact(scaled("Heist", "LiarsDice"));
    const minGas = Math.ceil(1.5 * (await playTrials(await rulesOfCode(game.deployedBytecode))).gas);
    await check({ ...game, callGas: minGas });
    expect(await rejection({ ...game, callGas: minGas - 1 })).to.contain(`${minGas}`);
  });

  it("reports the rules' error for an unsupported player count, and rejects a gas limit too low to start a game with equipped items", async () => {
    const heist = await artifacts.readArtifact("Heist");
    const meter = { used: 0n };
    const start = (seats: number, callGas: number): Promise<void> => {
      writeFileSync(file, JSON.stringify({ ...heist, callGas }));
      return checkTables(file, { tables: [{ seats }], items: [{ number: 1 }] });
    };
    await start(2, 40_000);
    expect(await rejectionOf(start(3, 40_000))).to.contain("PlayersOutOfRange(3, 2, 2)");
    await (await rulesOfCode(heist.deployedBytecode)).startWithItems(new Uint8Array(), [0n, 0n], meter);
    await rejectionOf(start(2, Math.floor(1.4 * Number(meter.used))));
  });

  it("requires a single-player game to start for one player and to have no items", async () => {
    const start = async (name: string, items: { number: number }[] = []): Promise<void> => {
      writeFileSync(file, JSON.stringify(await artifacts.readArtifact(name)));
      return checkTables(file, { tables: [{ seats: 1 }], items });
    };
    await start("Putt");
    await rejectionOf(start("Putt", [{ number: 1 }]));
    expect(await rejectionOf(start("TicTacToe"))).to.contain("IllegalSetup");
  });

  it("rejects rules that accept a move after the game has ended", async () => {
    expect(await rejection(await artifacts.readArtifact("ForgetfulGameMock"))).to.contain("0x0103");
  });

  it("reports a forbidden opcode with its offset and likely cause, such as msg.sender", async () => {
    expect(await rejection({ deployedBytecode: "0x5b33" }))
      .to.contain("CALLER (0x33) at offset 1")
      .and.contain("msg.sender");
  });

  it("rejects a contract that lacks the game interface, links a library or has no code", async () => {
    expect(await rejection({ abi: [], deployedBytecode: code })).to.contain("start(bytes,uint256)");
    expect(await rejection({ abi, deployedBytecode: "0x73__$abc$__" })).to.contain("library");
    expect(await rejection({ abi, deployedBytecode: "0x" })).to.contain("no code");
  });

  it("reads an artifact in UTF-16, and bytecode that is wrapped over several lines", () => {
    for (const text of [JSON.stringify({ deployedBytecode: code }), code.replace(/.{80}/g, "$&\r\n")]) {
      writeFileSync(file, `\ufeff${text}`, "utf16le");
      expect(readRules(file).code).to.equal(code);
    }
  });

  it("rejects a file that is missing or is not valid JSON", async () => {
    expect(await rejection("{")).to.contain("not valid JSON");
    await rejectionOf(checkRules(join(file, "none")));
  });
});

describe("Game project template", () => {
  it("pins the same dependency versions as this repository's package.json", () => {
    const read = (path: string): Record<string, Record<string, string>> =>
      JSON.parse(readFileSync(join(__dirname, "../../..", path), "utf8"));
    const root = read("package.json");
    const game = read("sdk/template/package.json");
    const anvil = root.optionalDependencies?.["@foundry-rs/anvil-linux-amd64"];
    const versions: Record<string, string | undefined> = {
      ...root.dependencies,
      ...root.devDependencies,
      "@foundry-rs/anvil": anvil,
      // A game needs no compiler API, so it uses the native compiler.
      typescript: root.devDependencies?.["typescript-native"]?.replace("npm:typescript@", ""),
    };
    const used = { ...game.dependencies, ...game.devDependencies };
    expect(used).to.deep.equal(Object.fromEntries(Object.keys(used).map((name) => [name, versions[name]])));
  });
});
