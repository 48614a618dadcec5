import { cp, mkdir, mkdtemp, readFile, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { hardhat } from "../../support/processes/commandLine";

const REPOSITORY = resolve(__dirname, "../../..");

/** A repository with the sources that a game needs, and none else to compile. */
async function smallRepository(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "game-"));
  for (const shared of ["node_modules", "deploy", "protocol", "relayer", "runtime", "sdk", "tasks", "tools"]) {
    await symlink(join(REPOSITORY, shared), join(folder, shared));
  }
  for (const file of ["hardhat.config.ts", "tsconfig.json", "package.json"]) {
    await cp(join(REPOSITORY, file), join(folder, file));
  }
  await mkdir(join(folder, "contracts/game/libraries"), { recursive: true });
  for (const file of ["IGame.sol", "libraries/GameErrors.sol"]) {
    await cp(join(REPOSITORY, "contracts/game", file), join(folder, "contracts/game", file));
  }
  return folder;
}

describe("game:new task", () => {
  it("generates a game that compiles and passes its tests and game:check, and never overwrites an existing game", async () => {
    const folder = await smallRepository();
    const inFolder = (args: readonly string[]) => hardhat(args, {}, undefined, folder);
    try {
      const written = await inFolder(["game:new", "--name", "ConnectFour"]);
      expect(written.code, written.output).to.equal(0);
      expect(written.output).to.contain("contracts/games/ConnectFour.sol");

      const tested = await inFolder(["test", "test/games/ConnectFour.test.ts"]);
      expect(tested.code, tested.output).to.equal(0);
      expect(tested.output).to.contain("8 passing");

      const checked = await inFolder(["game:check", "--rules", "ConnectFour", "--no-compile"]);
      expect(checked.code, checked.output).to.equal(0);
      expect(checked.output).to.contain("ConnectFour is admitted");

      const before = await readFile(join(folder, "contracts/games/ConnectFour.sol"), "utf8");
      await rm(join(folder, "artifacts"), { recursive: true });
      const again = await inFolder(["game:new", "--name", "ConnectFour"]);
      expect(again.code).to.equal(1);
      expect(again.output).to.contain("nothing was written");
      expect(await readFile(join(folder, "contracts/games/ConnectFour.sol"), "utf8")).to.equal(before);
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  });
});
