import { access, mkdir, readFile, readdir, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { task } from "hardhat/config";
import { rulesFor, testFor } from "../../sdk/command/gameTemplate";
import { TaskError } from "../taskError";

interface NewArgs {
  readonly name: string;
  readonly quiet?: boolean;
}

/** Paths of the written files, from the root of the repository. */
export interface NewGame {
  readonly contract: string;
  readonly test: string;
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

task("game:new", "Writes a small game with its test, to be changed into another")
  .addParam("name", "The contract's name, such as ConnectFour")
  .addFlag("quiet", "Print nothing but errors")
  .setAction(async (args: NewArgs, hre): Promise<NewGame> => {
    if (!/^[A-Z][A-Za-z0-9]{1,63}$/.test(args.name)) {
      throw new TaskError(`--name ${args.name}: a contract's name is letters and digits, a capital first`);
    }
    const game = { contract: `contracts/games/${args.name}.sol`, test: `test/games/${args.name}.test.ts` };
    const root = hre.config.paths.root;
    for (const path of Object.values(game)) {
      if (await exists(join(root, path))) throw new TaskError(`${path} exists: nothing was written`);
    }
    // The sources, too: without a build only they tell.
    const sources = await readdir(hre.config.paths.sources, { recursive: true });
    const isTaken = sources.some((source) => basename(source) === `${args.name}.sol`);
    if (isTaken || (await hre.artifacts.artifactExists(args.name))) {
      throw new TaskError(`--name ${args.name}: there is a contract of that name`);
    }
    const write = async (path: string, text: string): Promise<void> => {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), text, { flag: "wx" });
    };
    const template = (path: string): Promise<string> => readFile(join(root, "sdk/template", path), "utf8");
    await write(game.contract, rulesFor(await template("contracts/MyGame.sol"), args.name));
    await write(game.test, testFor(await template("test/MyGame.test.ts"), args.name));
    if (args.quiet !== true) {
      console.log(`${game.contract}: the rules of a small game, to be changed into yours`);
      console.log(`${game.test}: npx hardhat test ${game.test}`);
      console.log(
        `how to go on: contracts/game/WRITING.md; what the registry says: npx hardhat game:check --rules ${args.name}`,
      );
    }
    return game;
  });
