import { access, readFile, readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { task } from "hardhat/config";
import { documentLink, taskCommand } from "../../runtime/hints";
import { IS_PACKAGE } from "../../runtime/installation";
import { rulesFor, testFor } from "../../sdk/command/gameTemplate";
import { TaskError } from "../taskError";
import { print } from "../../sdk/terminal";
import { withJsonFlag } from "../jsonFlag";
import { writeTaskFile } from "../fileChanges";

interface NewArgs {
  readonly name: string;
  readonly quiet?: boolean;
}

/** Paths of the generated files, relative to the repository root. */
export interface NewGame {
  readonly contract: string;
  readonly test: string;
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

withJsonFlag(task("game:new", "Generates a small sample game and its test, as a starting point for your own game"))
  .addParam("name", "Name of the contract, such as ConnectFour")
  .addFlag("quiet", "Print only errors")
  .setAction(async (args: NewArgs, hre): Promise<NewGame> => {
    if (IS_PACKAGE) {
      throw new TaskError(
        "game:new adds a game to a checkout. To start a game project, run: npx cos-gamenet create <folder>",
      );
    }
    if (!/^[A-Z][A-Za-z0-9]{1,63}$/.test(args.name)) {
      throw new TaskError(
        `--name ${args.name}: the name must have 2 to 64 letters and digits, and start with a capital letter.`,
      );
    }
    const game = { contract: `contracts/games/${args.name}.sol`, test: `test/games/${args.name}.test.ts` };
    const root = hre.config.paths.root;
    for (const path of Object.values(game)) {
      if (await exists(join(root, path))) {
        throw new TaskError(`${path} already exists, so nothing was written. Choose another --name.`);
      }
    }
    // Check the source files too, because there are no artifacts before the first compilation.
    const sources = await readdir(hre.config.paths.sources, { recursive: true });
    const isTaken = sources.some((source) => basename(source) === `${args.name}.sol`);
    if (isTaken || (await hre.artifacts.artifactExists(args.name))) {
      throw new TaskError(`--name ${args.name}: a contract with this name already exists. Choose another name.`);
    }
    const write = (path: string, text: string): Promise<void> =>
      writeTaskFile(join(root, path), text, { isNew: true, createsFolder: true });
    const template = (path: string): Promise<string> => readFile(join(root, "sdk/template", path), "utf8");
    await write(game.contract, rulesFor(await template("contracts/MyGame.sol"), args.name));
    await write(game.test, testFor(await template("test/MyGame.test.ts"), args.name));
    if (args.quiet !== true) {
      print(`Created ${game.contract}. Edit these sample rules to make your game.`);
      print(`Created ${game.test}. Run it with: ${taskCommand("test")} ${game.test}`);
      const guide = documentLink("docs/guides/games/rules.md");
      print(`Next, read ${guide}. To check your rules, run: ${taskCommand("game:check")} --rules ${args.name}`);
    }
    return game;
  });
