import { expect } from "chai";
import { ZeroAddress, ZeroHash, computeAddress, concat, id, parseEther, toBeHex, verifyTypedData } from "ethers";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { networkSettings } from "../../../deploy/networkFile";
import { BscEndpoint } from "../../../devnet/bsc/endpoint";
import { nodeRpc } from "../../../devnet/nodes/nodes";
import { enrol } from "../../../relayer/app/init/enrol";
import { initRelayer } from "../../../relayer/app/init/initRelayer";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { addressOf, loadPrivateKey, writeKeystore, type LocalKeySource } from "../../../runtime/config/keystore";
import { RelayerError } from "../../../runtime/errors";
import { mineBlocks } from "../../support/endpoints/hardhatNode";
import { startInProcessNode } from "../../support/endpoints/inProcessNode";
import { listenForRpc } from "../../support/endpoints/loopback";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { temporaryFolder } from "../../support/temporaryFolder";
import { privateFileMode } from "../../support/privateFileMode";
import { SIGNER_CLAIM_TYPES, signerClaimDomain } from "../../../protocol/crosschain/signerClaim";
import { Store } from "../../../relayer/store/store";
import { initSite } from "../../../services/supervisor/initSite";
import { codeOf } from "../../support/expectError";

const CONTRACT = `0x${"cc".repeat(20)}`;
const HOME = { ValidatorRegistry: CONTRACT, NodeStaking: CONTRACT, Rollup: CONTRACT };
/** Responses in place of the contracts, according to which a core node costs 0.1. */
const DEPLOYED = {
  eth_getCode: "0x00",
  eth_call: concat([toBeHex(parseEther("0.1"), 32), ZeroHash, ZeroHash, ZeroHash]),
};

const OWNER = computeAddress(id("owner"));

type InitOptions = Parameters<typeof initRelayer>[0];
/** Options to replace. Undefined leaves an option out. */
type Change = { readonly [Key in keyof InitOptions]?: InitOptions[Key] | undefined };

describe("relayer init command", () => {
  const endpoints: { stop(): Promise<void> }[] = [];
  let folder: string;
  let config: string;
  const servers: { stop(): Promise<void> }[] = [];
  /** The URLs of two different chains that both look like BSC's testnet. */
  const testnets: string[] = [];
  let mainnet: string;
  before(async () => {
    for (const [chainId, baseFee] of [
      [97, 0],
      [97, 1],
      [56, 0],
    ] as const) {
      const node = await startInProcessNode({ chainId, baseFee });
      await mineBlocks(node, 8);
      const bsc = await BscEndpoint.before(node.client);
      servers.unshift(bsc, node);
      if (chainId === 56) mainnet = bsc.url;
      else testnets.push(bsc.url);
    }
  });
  after(async () => {
    for (const server of servers) await server.stop();
  });
  beforeEach(() => {
    folder = temporaryFolder("init-");
    config = join(folder, "relayer.yaml");
  });
  afterEach(() => Promise.all(endpoints.splice(0).map((endpoint) => endpoint.stop())));

  async function rpc(change: object = {}, testnet = testnets[0] as string): Promise<string> {
    const responses: Readonly<Record<string, unknown>> = { ...DEPLOYED, ...change };
    const endpoint = await listenForRpc(
      async ({ method, params }) => responses[method] ?? nodeRpc(testnet, method, params),
    );
    endpoints.push(endpoint);
    return endpoint.url;
  }

  async function init(change: Change = {}): Promise<string> {
    const given = {
      network: "bscTestnet",
      deployment: writeDeploymentFile(97, HOME),
      publicUrl: "https://relayer.one.net",
    };
    const options = { ...given, port: 7_400, rpc: [await rpc()], config, ...change } as InitOptions;
    return (await initRelayer(options, new AbortController().signal)).join("\n");
  }

  /** Returns the option that a refusal names. */
  async function rejected(change: Change): Promise<string | undefined> {
    const error: unknown = await init(change).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "CONFIG_INVALID");
    return ((error as RelayerError).context.problems as readonly string[])[0]?.split(":")[0];
  }

  const onMainnet = async (): Promise<Change> => ({
    network: "bsc",
    deployment: writeDeploymentFile(56, HOME),
    rpc: [await rpc({}, mainnet)],
    config: join(folder, "mainnet.yaml"),
    owner: OWNER,
  });

  /** Creates keystores in advance, because full-strength encryption is slow. */
  async function existingKeys(...names: readonly string[]): Promise<void> {
    mkdirSync(join(folder, "keys"), { recursive: true });
    for (const name of names) {
      writeFileSync(join(folder, `keys/${name}.password`), "secret", { mode: 0o600 });
      await writeKeystore(join(folder, `keys/${name}.json`), id(name), "secret", { light: true });
    }
  }

  function removeMarks(): void {
    for (const name of ["owner", "signer", "sender"]) rmSync(join(folder, `keys/${name}.network`));
  }

  it("creates no owner's key on the mainnet, and prints the signing key's consent for the address in --owner", async () => {
    const options = await onMainnet();
    for (const owner of [undefined, "0x12", ZeroAddress]) {
      expect(await rejected({ ...options, owner })).to.equal("--owner");
    }
    expect(readdirSync(folder)).to.deep.equal([]);
    await existingKeys("signer", "sender");
    expect(await rejected({ ...options, owner: computeAddress(id("sender")) })).to.equal("--owner");

    const said = await init(options);
    const [, signer = "", consent = ""] = /--signer (\w+) --consent (\w+)/.exec(said) ?? [];
    const claim = { operator: OWNER, signer: computeAddress(id("signer")) };
    expect(verifyTypedData(signerClaimDomain(56n, CONTRACT), SIGNER_CLAIM_TYPES, claim, consent)).to.equal(
      claim.signer,
    );
    expect(signer).to.equal(claim.signer);
    expect(said).to.contain(`to the owner ${OWNER}`).and.not.contain("KEYSTORE=");
    expect(readdirSync(join(folder, "keys")).filter((name) => name.startsWith("owner"))).to.deep.equal([]);
  });

  it("refuses a folder whose keys serve another chain or gateway, also for a site, and keeps them for the same one", async () => {
    await existingKeys("owner", "signer", "sender");
    await init();
    rmSync(config);
    const before = readdirSync(folder, { recursive: true });
    const redeployed = writeDeploymentFile(97, { ...HOME, Gateway: CONTRACT });
    expect(await rejected(await onMainnet())).to.equal("--config");
    expect(await rejected({ deployment: redeployed })).to.equal("--config");
    const site = { network: "bscTestnet", deployment: redeployed, rpc: [await rpc()], port: 7_480, config };
    const refusal = await initSite({ ...site, domain: "play.example" }, new AbortController().signal).catch(String);
    expect(refusal).to.contain("--config:");
    expect(readdirSync(folder, { recursive: true })).to.deep.equal(before);
    expect(await init()).to.contain(OWNER);
  });

  it("recognizes a testnet's folder of 3.0.0 by its configuration or by its store", async () => {
    await existingKeys("owner", "signer", "sender");
    await init();
    removeMarks();
    expect(await rejected(await onMainnet())).to.equal("--config");

    const store = await Store.open(loadConfig(config, {}).store);
    await store.engine.db.insertInto("evidence_cursors").values({ chain_id: 97n, block: 1n }).execute();
    await store.close();
    rmSync(config);
    expect(await rejected(await onMainnet())).to.equal("--config");
    expect(await init()).to.contain(OWNER);
  });

  describe("before the deployment", () => {
    const home = process.cwd();
    const undeployed = (network: string): Change => ({ network, deployment: undefined });
    const operatorsOf = (network: string): string | undefined =>
      networkSettings(network, {}, join(folder, "deploy/networks")).settings.GENESIS_OPERATORS;

    beforeEach(() => {
      mkdirSync(join(folder, "deploy/networks"), { recursive: true });
      for (const name of ["bsc", "bscTestnet"]) {
        copyFileSync(`deploy/networks/${name}.yaml`, join(folder, `deploy/networks/${name}.yaml`));
      }
      process.chdir(folder);
    });
    afterEach(() => process.chdir(home));

    it("lists the address in --owner for the mainnet, and creates no key", async () => {
      expect(await rejected(undeployed("bsc"))).to.equal("--owner");
      await init({ ...undeployed("bsc"), owner: OWNER });
      expect(operatorsOf("bsc")).to.equal(OWNER);
      expect(readdirSync(folder)).to.deep.equal(["deploy"]);
    });

    it("does not list a key for the mainnet that is listed for the testnet, with or without its mark", async () => {
      await existingKeys("owner");
      await init(undeployed("bscTestnet"));
      await init(undeployed("bscTestnet"));
      expect(await rejected({ ...undeployed("bsc"), owner: OWNER })).to.equal("--config");
      rmSync(join(folder, "keys/owner.network"));
      expect(await rejected({ ...undeployed("bsc"), owner: OWNER })).to.equal("--config");
      expect(operatorsOf("bsc") ?? "").to.equal("");
    });

    it("refuses the keys of a deployed network for a new deployment on the same chain", async () => {
      await existingKeys("owner", "signer", "sender");
      await init();
      rmSync(config);
      expect(await codeOf(init(undeployed("bscTestnet")))).to.equal("CONFIG_INVALID");
    });
  });

  it("writes the keys and the configuration file, keeps an existing key, and prints the accounts to fund and a block hash to verify", async () => {
    mkdirSync(join(folder, "keys"));
    const owner = await writeKeystore(join(folder, "keys/owner.json"), id("owner"), "by heart", { light: true });
    const said = await init();
    const { hash } = await nodeRpc<{ hash: string }>(await rpc(), "eth_getBlockByNumber", ["0x0", false]);
    const { roles, send, chains, signer, sender, peers, api } = loadConfig(config, {});
    expect(api).to.deep.include({ host: "127.0.0.1", proxies: ["127.0.0.1"] });
    expect(roles).to.include({ attestor: true, deliverer: true, certifier: true, challenger: true });
    expect([send, peers.fromRegistry, chains[0]?.votes?.trustedBlock]).to.deep.equal([true, true, hash]);
    const key = await loadPrivateKey(signer as LocalKeySource, {
      prompt: undefined,
      warn: (message) => expect.fail(message),
    });
    expect(computeAddress(key)).to.equal(await addressOf(signer!));
    expect(statSync(config).mode).to.equal(privateFileMode());
    expect(said).to.contain("block 0 ").and.contain(hash).and.not.contain("owner.password");
    expect(said).to.contain(`0.1075 to the owner ${owner}`);
    expect(said).to.contain(`0.05 to the sender ${await addressOf(sender!)}`);
    expect(await rejected({})).to.equal("--config");
  });

  it("adds each address once to the network's settings file, preserves its comments, and throws instead of replacing the sequencer", async () => {
    const one = computeAddress(id("one"));
    const two = computeAddress(id("two"));
    const values = join(folder, "bscTestnet.yaml");
    copyFileSync("deploy/networks/bscTestnet.yaml", values);
    const before = { text: readFileSync(values, "utf8"), ...networkSettings("bscTestnet", {}, folder) };
    for (const owner of [one, two, one]) await enrol(values, "GENESIS_OPERATORS", owner);
    for (const sequencer of [one, one]) await enrol(values, "SEQUENCER", sequencer);
    expect(await enrol(values, "SEQUENCER", two).catch((thrown: unknown) => thrown)).to.be.instanceOf(RelayerError);
    const { settings } = networkSettings("bscTestnet", {}, folder);
    expect(settings).to.deep.equal({ ...before.settings, GENESIS_OPERATORS: `${one},${two}`, SEQUENCER: one });
    expect(readFileSync(values, "utf8").match(/^#.*/gm)).to.deep.equal(before.text.match(/^#.*/gm));
  });

  it("rejects an invalid --deployment, --rpc or --public-url option, and writes no files", async () => {
    expect(await rejected({ deployment: join(folder, "missing.json") })).to.equal("--deployment");
    expect(await rejected({ deployment: writeDeploymentFile(97) })).to.equal("--deployment");
    expect(await rejected({ deployment: writeDeploymentFile(5_611, HOME) })).to.equal("--deployment");
    expect(await rejected({ rpc: [await rpc({ eth_getCode: "0x" })] })).to.equal("--deployment");
    expect(await rejected({ deployment: writeDeploymentFile(56, HOME) })).to.equal("--rpc");
    const liar = await rpc({}, testnets[1]);
    expect(await rejected({ rpc: [liar, await rpc()] })).to.equal("--rpc");
    expect(await rejected({ rpc: [await rpc({ eth_getProof: {} })] })).to.equal("--rpc");
    expect(await rejected({ publicUrl: "relayer.one.net" })).to.equal("--public-url");
    expect(readdirSync(folder)).to.deep.equal([]);
  });
});
