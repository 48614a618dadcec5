import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { commandsUnder } from "../../support/commandsUnder";
import { gitUrl, run, tarball } from "../../support/processes/installedPackage";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";

const TUTORIAL = "docs/tutorials/first-game.md";
/** npm builds the package each time that it installs it from a Git URL. */
const TIMEOUT_MS = 1_800_000;

interface Manifest {
  readonly dependencies: Readonly<Record<string, string>>;
}

const scriptUnder = async (heading: string): Promise<string> => (await commandsUnder(TUTORIAL, heading)).join("\n");

/** Returns the first code block in a language that follows a heading of the tutorial. */
function codeUnder(heading: string, language: string): string {
  const [, section = ""] = readFileSync(TUTORIAL, "utf8").split(`\n## ${heading}\n`);
  const [, code] = new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(section) ?? [];
  return code ?? expect.fail(`"${heading}" has no ${language} block`);
}

async function succeed(terminal: Terminal): Promise<string> {
  const [code] = await terminal.ended;
  expect(code, terminal.output).to.equal(0);
  return terminal.output;
}

describe("First game tutorial (docs/tutorials/first-game.md), with the package from a Git URL", function () {
  this.timeout(TIMEOUT_MS);
  const terminals: Terminal[] = [];
  let studio: string;
  let game: string;
  let network: Terminal;

  function open(folder: string, script: string, environment: NodeJS.ProcessEnv = {}): Terminal {
    const terminal = new Terminal(folder, script, environment);
    terminals.push(terminal);
    return terminal;
  }

  function edit(file: string, change: (text: string) => string): void {
    writeFileSync(join(game, file), change(readFileSync(join(game, file), "utf8")));
  }

  before(async () => {
    const home = temporaryFolder("first-game-");
    studio = join(home, "studio");
    game = join(studio, "my-game");
    const commands = await commandsUnder(TUTORIAL, "Start a local network");
    await succeed(open(home, commands.slice(0, -1).join("\n"), { PACKAGE: await gitUrl() }));
    // Without the command, npx would look for it in the registry.
    expect(existsSync(join(studio, "node_modules/.bin/cos-gamenet"))).to.equal(true);
    // Other programs may use the default ports.
    network = open(studio, `${commands.at(-1)} --port 0`);
    await succeed(open(studio, await scriptUnder("Create the project")));
  });

  after(() => Promise.all(terminals.map((terminal) => terminal.interrupt())));

  it("installs the same files as the tarball has", async () => {
    const packed = await run(studio, "tar", "--list", "--file", await tarball());
    const installed = await run(join(studio, "node_modules/cos-gamenet"), "find", ".", "-type", "f");
    const pathsIn = (list: string): readonly string[] =>
      Array.from(list.matchAll(/^[^/]+\/(?!node_modules\/)(.+)$/gm), ([, path = ""]) => path).sort();
    expect(pathsIn(installed)).to.deep.equal(pathsIn(packed));
  });

  it("creates a game that depends on the installed commit", async () => {
    const url = await gitUrl();
    const [commit] = (await run(studio, "git", "ls-remote", url.replace("git+", ""), "HEAD")).split("\t");
    const { dependencies } = JSON.parse(readFileSync(join(game, "package.json"), "utf8")) as Manifest;
    expect(dependencies).to.deep.equal({ "cos-gamenet": `${url}#${commit}` });
  });

  it("serves a preview of the game", async () => {
    const preview = open(game, `${await scriptUnder("Preview the game")} -- --port 0`);
    await preview.says("Open http");
    const [, url] = /Open (http\S+)/.exec(preview.output) ?? [];
    const response = await fetch(`${url}/game`);
    expect(await response.json()).to.have.nested.property("manifest.name", "MyGame");
    await preview.interrupt();
  });

  it("changes the rules, repairs their test, and publishes the game on the package's own network", async () => {
    const description = JSON.parse(codeUnder("Change the rules", "json")) as { readonly line: string };
    edit("contracts/MyGame.sol", (text) =>
      text.replace(/shareBps\[.*WHOLE_POT;/, codeUnder("Change the rules", "solidity")),
    );
    edit("game.json", (text) => JSON.stringify({ ...JSON.parse(text), ...description }));
    const testing = await scriptUnder("Test the rules");
    const failing = open(game, testing);
    await failing.ended;
    expect(failing.output).to.match(/fail 1$/m);

    const outdatedTest = /it\("gives the pot to the player who takes[^]*?\n {2}\}\);/;
    edit("test/MyGame.test.ts", (text) => text.replace(outdatedTest, codeUnder("Test the rules", "ts")));
    expect(await succeed(open(game, testing))).to.contain("build/MyGame.json passed the rules check");

    await network.says("ready for players");
    const [, site] = /(http\S+): ready for players/.exec(network.output) ?? [];
    const output = await succeed(open(game, `${await scriptUnder("Publish the game")} -- --site ${site}`));
    expect(output).to.contain(`${site}/play/8`);
    const published = await fetch(`${site}/games/8`);
    expect(await published.text()).to.contain(description.line);
  });
});
