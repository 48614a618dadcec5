import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { artifacts } from "hardhat";
import { abiModules } from "../../tools/snapshots/abiModules";
import sizes from "../../tools/snapshots/size.json";

const FOLDER = join(__dirname, "../../protocol/abi");

describe("Committed ABI modules (protocol/abi)", () => {
  it("match the ABIs of the compiled contracts", async () => {
    const contracts = Object.keys(sizes).map(async (name) => ({ name, abi: (await artifacts.readArtifact(name)).abi }));
    const modules = await abiModules(await Promise.all(contracts));
    expect(readdirSync(FOLDER)).to.have.members([...modules.keys()]);
    for (const [file, text] of modules) {
      const committed = readFileSync(join(FOLDER, file), "utf8").replaceAll("\r\n", "\n");
      expect(committed, `${file} is out of date: run npm run snapshot -- abi`).to.equal(text);
    }
  });
});
