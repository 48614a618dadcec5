import { once } from "node:events";
import { existsSync, globSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { PROGRAMS, STUDIO_COMMANDS } from "../../../cli/programs";
import { freePort } from "../../../devnet/nodes/nodes";
import { commandsUnder } from "../../support/commandsUnder";
import { tarball } from "../../support/processes/installedPackage";
import { expectRefusal } from "../../support/processes/oldNode";
import { UserProject } from "../../support/processes/userProject";
import { PRODUCT_FOLDER } from "../../../runtime/installation";
import { namedWallet } from "../../support/namedWallet";
import { readEnvironment, writeEnvironment } from "../../../devnet/environmentFile";
import { WITHOUT_DOTENV } from "../../../tasks/dotenv/ignoreDotenv";

/** Nothing listens here. */
const NOWHERE = "http://127.0.0.1:9";

describe("The cos-gamenet command", () => {
  let project: UserProject;

  before(async () => {
    project = await UserProject.install(await tarball());
    Object.assign(project.environment, { BSC_RPC: NOWHERE, BSC_TESTNET_RPC: NOWHERE });
  });
  afterEach(async () => {
    await project.stop();
    project.expectPackageUnchanged();
  });

  it("delivers a message with the README's three commands", async () => {
    const [install, start = "", echo = "", ...others] = await commandsUnder("README.md", "Install the package");
    expect([install, others]).to.deep.equal(['npm install "$PACKAGE"', []]);
    const port = await freePort();
    const network = project.open(`${start.replace(/ +#.*/, "")} --port ${port}`);
    await network.says("ready for players");
    project.write(".env", `LOCALHOST_DEPLOYMENT=mainnet.json\nCUSTOM_RPC=${NOWHERE}\n`);
    expect(await project.run(`IGNORE_DOTENV= ${echo}`))
      .to.contain('received "hello"')
      .and.contain("Acknowledged on chain 31337");
    rmSync(join(project.folder, ".env"));
    expect(readEnvironment(join(project.folder, ".data/local"))).to.include(WITHOUT_DOTENV);
    expect((await fetch(`http://localhost:${port}`)).status).to.equal(200);

    const sent = await project.run(
      `npx cos-gamenet --network localhost qcp:send --chain 31338 --to 0x${"11".repeat(20)}`,
    );
    const [, hint = ""] = /follow it: (.*)/.exec(sent) ?? [];
    expect(hint).to.match(/^npx cos-gamenet qcp:status /);
    expect(await project.run(hint)).to.contain("from here to chain 31338");
  });

  it("refuses a port that is taken or does not exist", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    try {
      for (const program of ["start", "rehearsal"]) {
        expect(await project.run(`npx cos-gamenet ${program} --port ${port}`, 1)).to.contain(`port ${port}`);
        expect(await project.run(`npx cos-gamenet ${program} --port 65536`, 1)).to.contain("from 0 to 65535");
      }
    } finally {
      server.close();
    }
  });

  it("names itself in the help of every subcommand", async () => {
    for (const name of [...PROGRAMS, ...STUDIO_COMMANDS, "deploy", "qcp:send"]) {
      expect(await project.run(`npx cos-gamenet help ${name}`)).to.contain(`Usage: npx cos-gamenet ${name} `);
    }
    expect(await project.run("npx cos-gamenet")).to.contain("Try it:");
    expect(await project.run("npx cos-gamenet qcp")).to.contain("qcp:retry");
  });

  const MISTAKES = {
    strat: "Did you mean start?",
    "help qcp:sned": "Did you mean qcp:send?",
    "qcp:status": "for example with --network localhost",
    "qcp:stats": "Did you mean qcp:status?",
    fund: "required option '--list <value>'",
    "qcp:send --chain 1 --chain 2": "already given",
    "qcp:send --nonce one": "Invalid value one for argument nonce",
    "qcp:status --network mainnet": "Choose localhost, custom, trial, bscTestnet or bsc",
    "qcp:status --network custom": "Set CUSTOM_RPC and CUSTOM_CHAIN_ID",
    "qcp:status --network bsc": "Cannot reach the RPC endpoint of bsc",
    "game:check --rules Duel": 'require("cos-gamenet/hardhat")',
    "game:new --name Duel": "npx cos-gamenet create",
  };
  for (const [words, explanation] of Object.entries(MISTAKES)) {
    it(`explains "${words}" without a stack trace or a checkout's commands`, async () => {
      const output = await project.run(`npx cos-gamenet ${words}`, 1);
      expect(output).to.contain(explanation);
      expect(output).not.to.match(/npx hardhat|npm run|HH\d|^ +at /m);
    });
  }

  it("tells the user to copy a network file, links to a guide that exists, and then reads the copy", async () => {
    const output = await project.run("npx cos-gamenet deploy --network bscTestnet", 1);
    const [, shipped = "", own = "", guide = ""] =
      /(\S+) is not filled in[^]*file to (\S+),.*\((\S+)\):/.exec(output) ?? [];
    expect(own, output).to.equal("deploy/networks/bscTestnet.yaml");
    expect(existsSync(join(project.folder, guide))).to.equal(true);

    mkdirSync(join(project.folder, "deploy/networks"), { recursive: true });
    project.write(own, readFileSync(join(project.folder, shipped), "utf8").replace(/^MULTISIG:.*/m, "MULTISIG: mine"));
    expect(await project.run("npx cos-gamenet deploy --network bscTestnet", 1)).to.match(/MULTISIG.*not an address/);
  });

  it("lists a new validator's owner in the project's own copy of the network file", async () => {
    const { address } = namedWallet("the owner of a new validator");
    await project.run(
      `npx cos-gamenet relayer init --network bsc --rpc ${NOWHERE} --public-url https://one.example --owner ${address}`,
    );
    expect(readFileSync(join(project.folder, "deploy/networks/bsc.yaml"), "utf8")).to.contain(address);
  });

  it("has every document that a message links to", () => {
    const bin = join(project.folder, "node_modules/cos-gamenet/dist/package/bin");
    const code = globSync("*.js", { cwd: bin }).map((file) => readFileSync(join(bin, file), "utf8"));
    const linked = new Set(Array.from(code.join().matchAll(/documentLink\("([^"#]+)/g), ([, path = ""]) => path));
    expect(linked).to.include.all.keys(".env.example", "ops/prometheus/alerts.yml");
    expect([...linked].filter((path) => !existsSync(join(bin, "../../..", path)))).to.deep.equal([]);
  });

  it("has every contract but the mocks", () => {
    const sourcesIn = (cwd: string): readonly string[] => globSync("contracts/**/*.sol", { cwd });
    const own = sourcesIn(PRODUCT_FOLDER).filter((path) => !path.startsWith("contracts/mocks/"));
    expect(sourcesIn(join(project.folder, "node_modules/cos-gamenet"))).to.have.members(own);
  });

  it("ignores a Hardhat project in the working directory", async () => {
    project.write("hardhat.config.js", 'throw new Error("This is a Hardhat 3 project.");');
    expect(await project.run("npx cos-gamenet deploy --no-compile")).to.contain("holds no role");
  });

  it("reads .env in the working directory for a task and for the trial, but not for the relayer", async () => {
    project.write(".env", "KEYSTORE=~/key.json\n");
    const local = writeEnvironment(join(project.folder, ".data/local"), {
      CUSTOM_RPC: "local",
      CUSTOM_CHAIN_ID: "31338",
    });
    const reading = (command: string, code: number): Promise<string> =>
      project.run(`IGNORE_DOTENV= npx cos-gamenet ${command}`, code);
    try {
      expect(await reading("qcp:status --network bscTestnet", 1)).to.contain(".env, line 1: KEYSTORE");
      expect(await reading("trial", 1)).to.contain(".env, line 1: KEYSTORE");
      expect(await reading("relayer status", 1)).not.to.contain("KEYSTORE");
      project.write(".env", "\ufeffCUSTOM_RPC = nowhere\r\nCUSTOM_CHAIN_ID=31338\r\n");
      expect(await reading("qcp:status --network custom", 1)).to.contain("custom nowhere: not a URL");
      project.write(".env", "CUSTOM_CHAIN_ID=56\n");
      expect(await reading("qcp:status --network custom", 1)).to.contain("custom local: not a URL");
    } finally {
      rmSync(local);
      rmSync(join(project.folder, ".env"));
    }
  });

  it("refuses to run on an old version of Node.js", () => {
    expectRefusal([join(project.folder, "node_modules/.bin/cos-gamenet"), "deploy"]);
  });
});
