import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { lastPacked } from "../../../deploy/build/packedArtifacts";
import { checkRules } from "../../../sdk/command/checkRules";
import { CommandError } from "../../../sdk/command/commandError";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("cos-gamenet check", () => {
  const file = join(temporaryFolder("rules-"), "rules.json");
  let abi: unknown;
  let code: string;

  before(async () => {
    const artifact = await (await lastPacked())("TicTacToe");
    ({ abi, deployedBytecode: code = "" } = artifact);
  });

  const check = (content: unknown): string => {
    writeFileSync(file, typeof content === "string" ? content : JSON.stringify(content));
    return checkRules(file);
  };
  const refusal = (content: unknown): string => {
    try {
      return check(content);
    } catch (error) {
      if (error instanceof CommandError) return error.message;
      throw error;
    }
  };

  it("admits rules as Hardhat, Foundry and a plain file have them", () => {
    const size = `${code.length / 2 - 1} bytes`;
    expect(check({ abi, deployedBytecode: code })).to.contain(size);
    expect(check({ abi, deployedBytecode: { object: code, linkReferences: {} } })).to.contain(size);
    expect(check(`${code.slice(2)}\n`)).to.contain(size);
  });

  it("prints the gas of a call, and refuses one that the registry refuses", () => {
    expect(check({ deployedBytecode: code, callGas: 25_000 })).to.contain("25000 gas");
    for (const callGas of [9_999, 1_000_001]) {
      expect(() => check({ deployedBytecode: code, callGas })).to.throw(CommandError);
    }
  });

  it("names the instruction that is refused, and its likely cause", () => {
    expect(refusal({ deployedBytecode: "0x5b33" }))
      .to.contain("CALLER (0x33) at offset 1")
      .and.contain("msg.sender");
  });

  it("refuses contracts that are no game, that link a library, and that have no code", () => {
    expect(refusal({ abi: [], deployedBytecode: code })).to.contain("start(bytes,uint256)");
    expect(refusal({ abi, deployedBytecode: "0x73__$abc$__" })).to.contain("library");
    expect(refusal({ abi, deployedBytecode: "0x" })).to.contain("no code");
  });

  it("refuses files that are missing or no artifact", () => {
    expect(refusal("{")).to.contain("no JSON");
    expect(() => checkRules(join(file, "none"))).to.throw(CommandError);
  });
});

describe("The template of a new game", () => {
  it("has the versions of this repository", () => {
    const read = (path: string): Record<string, Record<string, string>> =>
      JSON.parse(readFileSync(join(__dirname, "../../..", path), "utf8"));
    const [root, game] = [read("package.json"), read("sdk/template/package.json")];
    const anvil = root.optionalDependencies?.["@foundry-rs/anvil-linux-amd64"];
    const versions: Record<string, string | undefined> = {
      ...root.dependencies,
      ...root.devDependencies,
      "@foundry-rs/anvil": anvil,
    };
    const used = { ...game.dependencies, ...game.devDependencies };
    expect(used).to.deep.equal({
      ...Object.fromEntries(Object.keys(used).map((name) => [name, versions[name]])),
      "cos-gamenet": root.version,
    });
  });
});
