import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Interface } from "ethers";
import { artifacts } from "hardhat";
import { abiModule } from "../../tools/snapshots/abiModules";

const FOLDER = join(__dirname, "../../protocol/abi");

describe("The ABIs that programs use without a build", () => {
  it("are those of the build", async () => {
    const names = (await artifacts.getAllFullyQualifiedNames()).map((name) => name.split(":")[1] as string);
    for (const file of readdirSync(FOLDER)) {
      const name = names.find((each) => `${each}.ts`.toLowerCase() === file.toLowerCase());
      if (name === undefined) throw new Error(`${file} is of no contract: npm run snapshot`);
      // eslint-disable-next-line @typescript-eslint/no-require-imports
      const [abi] = Object.values(require(join(FOLDER, file)) as Readonly<Record<string, Interface>>);
      const { abi: compiled } = await artifacts.readArtifact(name);
      const textOf = (whole: Interface): string =>
        abiModule(name, whole.fragments.map((each) => each.format("full")).sort());
      expect(textOf(abi as Interface)).to.equal(textOf(new Interface(compiled)));
    }
  });
});
