import { expect } from "chai";
import { Wallet, id } from "ethers";
import { readdir } from "node:fs/promises";
import { stringify } from "yaml";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../../relayer/config/config";
import { diagnose, renderFindings } from "../../../../relayer/app/doctor/doctor";
import type { Finding } from "../../../../relayer/app/doctor/finding";
import { freePort } from "../../../../devnet/nodes/nodes";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { mineBlocks } from "../../../support/endpoints/hardhatNode";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";

const KEY = id("an operator");

describe("relayer doctor command", () => {
  let left: InProcessNode;
  let right: InProcessNode;
  let directory: string;
  const gateway = `0x${"aa".repeat(20)}`;

  before(async () => {
    [left, right] = await Promise.all([startInProcessNode({ chainId: 31337 }), startInProcessNode({ chainId: 31338 })]);
    directory = temporaryFolder("relayer-doctor-");
    await left.rpc("hardhat_setCode", [gateway, "0x00"]);
    await left.rpc("hardhat_setBalance", [new Wallet(KEY).address, "0x3635c9adc5dea00000"]);
    // Only later blocks have state roots that cover these changes.
    await mineBlocks(left, 4);
  });

  after(async () => {
    await left.stop();
    await right.stop();
  });

  const configured = (change: Record<string, unknown> = {}, chain: Record<string, unknown> = {}): RelayerConfig =>
    parseConfig(
      stringify({
        operator: "one",
        roles: { attestor: true, deliverer: true },
        signer: { privateKey: KEY },
        sender: { privateKey: KEY },
        chains: [
          { name: "left", deployment: writeDeploymentFile(31337, { Gateway: gateway }), rpcUrls: [left.url], ...chain },
          { name: "right", deployment: writeDeploymentFile(31338), rpcUrls: [right.url] },
        ],
        lanes: [["left", "right"]],
        ...change,
      }),
      directory,
    );

  const findings = (config: RelayerConfig): Promise<readonly Finding[]> =>
    diagnose(config, { prompt: undefined, warn: () => undefined }, new AbortController().signal);

  const of = (all: readonly Finding[], subject: string, check: RegExp): Finding => {
    const found = all.filter((each) => each.subject.startsWith(subject) && check.test(each.check));
    expect(found, `${subject} ${check}`).to.have.length(1);
    return found[0] as Finding;
  };

  it("passes the chain ID, finality, storage proof, log and clock checks for a healthy node", async () => {
    const all = await findings(configured());
    for (const check of [/chain id/, /finalized block/, /storage/, /logs/, /clock/, /has a gateway/, /funds/]) {
      expect(of(all, "left", check)).to.include({ ok: true });
    }
    expect(of(all, "store", /written/).ok).to.equal(true);
    expect(of(all, "signer", /opened/).detail).to.equal(new Wallet(KEY).address);
  });

  it("reports a database on another host without verified TLS, and does not print its password", async () => {
    // This address counts as another host, and a connection to it is refused at once.
    const postgres = `postgres://ada:hunter2@0.0.0.0:${await freePort()}/games?sslmode=disable`;
    const all = await findings(configured({ store: { postgres } }));
    expect(of(all, "database", /secure connection/).remedy).to.contain("Remove sslmode=disable");
    expect(renderFindings(all)).not.to.contain("hunter2");
  });

  it("creates no files or folders when it checks that they are writable", async () => {
    const files = { roles: { certifier: true }, store: { sqlite: "data/relayer.sqlite" } };
    const all = await findings(configured(files, { deployment: writeDeploymentFile(31337, { Rollup: gateway }) }));
    expect(
      all.filter(({ subject }) => subject === "store" || subject === "snapshots").map(({ ok }) => ok),
    ).to.deep.equal([true, true, true, true]);
    expect(await readdir(directory)).to.deep.equal([]);
  });

  it("reports both chain IDs if the node's chain ID differs from the deployment file's", async () => {
    const config = configured({}, { deployment: writeDeploymentFile(31339) });
    const found = of(await findings(config), "left", /chain id/);
    expect(found.ok).to.equal(false);
    expect(found.detail).to.include("chain 31337").and.include("chain 31339");
    expect(found.remedy).to.include("deployment");
  });

  it("reports a missing gateway contract and a lane that cannot be read", async () => {
    const all = await findings(configured());
    expect(of(all, "right", /has a gateway/)).to.deep.include({ ok: false });
    expect(of(all, "right", /has a gateway/).remedy).to.include("chains[right].deployment");
    expect(of(all, "left → right", /lane/).ok).to.equal(false);
    expect(of(all, "right", /current epoch/).ok).to.equal(false);
  });

  it("reports a sender account without funds and an unreachable RPC endpoint", async () => {
    const unavailable = `http://127.0.0.1:${await freePort()}`;
    const all = await findings(configured({}, { rpcUrls: [left.url, unavailable] }));
    expect(of(all, "right", /funds/).detail).to.match(/has 0\.0, less than/);
    const dead = all.filter(({ subject }) => subject === `left ${unavailable}`);
    expect(dead.map(({ ok }) => ok)).to.deep.equal([false]);
  });

  it("lists the RPC providers that the relayer trusts for a live chain, and none for a local chain", async () => {
    const unavailable = await Promise.all(
      ["two", "one"].map(async (operator) => ({ operator, port: await freePort() })),
    );
    const endpoints = unavailable.map(({ operator, port }) => ({ url: `http://127.0.0.1:${port}`, operator }));
    const without = { roles: {}, signer: undefined, sender: undefined };
    const all = await findings(configured(without, { deployment: writeDeploymentFile(9_700), rpcUrls: endpoints }));
    const trusted = all.filter(({ check }) => check === "relies on");
    expect(trusted.map(({ subject, ok }) => [subject, ok])).to.deep.equal([["left", true]]);
    expect(trusted[0]?.detail).to.include("2 must agree").and.include("two, one");
  });

  it("reports only the chain ID mismatch, and no follow-up failures, if a chain's only RPC endpoint serves another chain", async () => {
    const all = await findings(configured({}, { rpcUrls: [right.url] }));
    const wrong = all.filter(({ subject, ok }) => subject.startsWith("left") && !ok);
    expect(wrong.map(({ check }) => check)).to.deep.equal(["returns the expected chain id"]);
  });

  it("reports an unreachable public URL and a missing keystore file", async () => {
    const publicUrl = `http://127.0.0.1:${await freePort()}`;
    const all = await findings(
      configured({ api: { publicUrl }, signer: { keystore: "none.json", passwordFile: "none" } }),
    );
    expect(of(all, "api", /public URL/).ok).to.equal(false);
    expect(of(all, "signer", /opened/).remedy).to.include("signer.keystore");
    expect(all.filter(({ check }) => check.includes("current epoch"))).to.deep.equal([]);
  });

  it("prints one line per check, with a suggested fix under each failed check", () => {
    const table = renderFindings([
      { subject: "a", check: "is", ok: true, detail: "well" },
      { subject: "longer", check: "is", ok: false, detail: "ill", remedy: "cure it" },
    ]);
    expect(table.split("\n")).to.deep.equal(["✓ a       is: well", "✗ longer  is: ill", "          → cure it"]);
  });
});
