import { execFile } from "node:child_process";
import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import solc from "solc";
import { parse, stringify } from "yaml";
import { CONTRACT_NAMES } from "../../../deploy/contracts";
import { freePort } from "../../../devnet/nodes/nodes";
import { BUILD } from "../../../runtime/version";
import { sourceCommit } from "../../../tools/build/sourceCommit.cjs";
import { npmStart, type NpmStart } from "../../support/processes/npmStart";
import { Terminal } from "../../support/processes/terminal";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const REPOSITORY = resolve(__dirname, "../../..");
const NETWORK_NAME = `release-test-${process.pid}`;
const NETWORK_FOLDER = join(REPOSITORY, ".data", NETWORK_NAME);

const run = (cwd: string, command: string, ...args: string[]) => promisify(execFile)(command, args, { cwd });
const readYaml = (path: string) => parse(readFileSync(join(NETWORK_FOLDER, path), "utf8")) as Record<string, object>;
const isUp = (url: string): Promise<boolean> =>
  fetch(url).then(
    ({ ok }) => ok,
    () => false,
  );

describe("Release archives", () => {
  const release = temporaryFolder("release-");
  const terminals: Terminal[] = [];
  let network: NpmStart;
  let programs: string;

  /** Unpacks an archive of the release into an empty folder outside the repository, with the system's `tar`. */
  async function unpack(part: string): Promise<string> {
    const folder = temporaryFolder("unpacked-");
    const archive = readdirSync(release).find((name) => name.includes(`-${part}-`)) ?? "";
    await run(folder, "tar", "-xzf", join(release, archive), "--strip-components=1");
    return folder;
  }

  /** Starts a program of the archive with the given configuration, and waits until `url` responds. */
  async function serve(command: string, config: object, url: string): Promise<void> {
    const file = "config.yaml";
    writeFileSync(join(programs, file), stringify(config));
    const terminal = new Terminal(programs, `NODE_OPTIONS=--enable-source-maps ${command} --config ${file}`);
    terminals.push(terminal);
    let hasExited = false;
    void terminal.ended.then(() => {
      hasExited = true;
    });
    await until("the server responds or its command exits", async () => hasExited || isUp(url), {
      ...LONG_WAIT,
      details: () => terminal.output,
    });
    expect(hasExited, terminal.output).to.equal(false);
  }

  before(async () => {
    await run(REPOSITORY, "npm", "run", "release", "--", "programs", "contracts", "--output", release);
    programs = await unpack("programs");
    network = npmStart(["--name", NETWORK_NAME]);
    await network.waitForLine(/ready for players/);
  });

  afterEach(async () => {
    for (const terminal of terminals.splice(0)) await terminal.interrupt();
  });

  after(async () => {
    await network?.stop();
    rmSync(NETWORK_FOLDER, { recursive: true, force: true });
  });

  it("lists each archive in SHA256SUMS with a checksum that shasum confirms", async () => {
    const { stdout } = await run(release, "shasum", "--algorithm", "256", "--check", "SHA256SUMS");
    expect(stdout.match(/\.tar\.gz: OK$/gm)).to.have.lengthOf(2);
  });

  it("contains relayer and site programs that print the version and commit they were built from", async () => {
    for (const program of ["relayer", "site"]) {
      const { stdout } = await run(programs, "node", `dist/bin/${program}.js`, "--version");
      expect(stdout).to.equal(`${BUILD.version} (commit ${sourceCommit(REPOSITORY) ?? "unknown"})\n`);
    }
  });

  it("contains a relayer that becomes ready on the local network without a TypeScript compiler", async () => {
    const port = await freePort();
    const config = readYaml("operator-1/relayer.yaml");
    const own = { ...config, api: { ...config.api, port }, send: false, roles: { attestor: true, certifier: true } };
    await serve("npm run relayer -- run", own, `http://127.0.0.1:${port}/ready`);
    expect(readdirSync(join(programs, "node_modules")).filter((name) => /tsx|esbuild|typescript/.test(name))).to.be
      .empty;
    expect(readdirSync(join(programs, "dist"), { recursive: true }).join("\n")).to.not.match(/\.tsx?$/m);
  });

  it("contains the guides that the programs' messages link to", () => {
    expect(readdirSync(join(programs, "docs/guides/operate"))).to.include("runbook.md");
  });

  it("contains a web server that serves the same web app as the repository's build", async () => {
    const port = await freePort();
    const config = readYaml("site/site.yaml");
    const web = { ...config.web, port, airdrops: join(NETWORK_FOLDER, "site/airdrops") };
    // Like any further process of a site, it reuses what the site read from the chain at its first start.
    const directory = join(NETWORK_FOLDER, "site/data/site");
    await serve("npm run site -- web", { ...config, directory, web }, `http://127.0.0.1:${port}/health`);
    const response = await fetch(`http://127.0.0.1:${port}/`, { headers: { "accept-encoding": "br" } });
    expect(response.headers.get("content-encoding")).to.equal("br");
    expect(await response.text()).to.equal(readFileSync(join(REPOSITORY, "dist/web/index.html"), "utf8"));
  });

  it("is tested against a local network (npm start) that runs two Hardhat nodes and exits with code 0 when stopped", async () => {
    expect((await network.waitForLine(/chains:/)).match(/hardhat node/g)).to.have.lengthOf(2);
    expect(await network.stop()).to.equal(0);
  });

  it("contains an artifact for each contract, and compiler input that reproduces a contract's bytecode", async () => {
    const contracts = await unpack("contracts");
    expect(readdirSync(join(contracts, "artifacts"))).to.have.members(CONTRACT_NAMES.map((name) => `${name}.json`));
    const read = (folder: string): string => readFileSync(join(contracts, folder, "Distributions.json"), "utf8");
    const { qualifiedName, bytecode } = JSON.parse(read("artifacts")) as { qualifiedName: string; bytecode: string };
    const [source = "", contract = ""] = qualifiedName.split(":");
    const output = JSON.parse(solc.compile(read("inputs"))) as {
      contracts: Record<string, Record<string, { evm: { bytecode: { object: string } } }>>;
    };
    expect(`0x${output.contracts[source]?.[contract]?.evm.bytecode.object}`).to.equal(bytecode);
  });
});
