import { expect } from "chai";
import { ZeroHash, computeAddress, concat, id, parseEther, toBeHex } from "ethers";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, statSync } from "node:fs";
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

const CONTRACT = `0x${"cc".repeat(20)}`;
const HOME = { ValidatorRegistry: CONTRACT, NodeStaking: CONTRACT, Rollup: CONTRACT };
/** Responses in place of the contracts, according to which a core node costs 0.1. */
const DEPLOYED = {
  eth_getCode: "0x00",
  eth_call: concat([toBeHex(parseEther("0.1"), 32), ZeroHash, ZeroHash, ZeroHash]),
};

type InitOptions = Parameters<typeof initRelayer>[0];

describe("relayer init command", () => {
  const endpoints: { stop(): Promise<void> }[] = [];
  let folder: string;
  let config: string;
  const servers: { stop(): Promise<void> }[] = [];
  /** The URLs of two different chains that both look like BSC's testnet. */
  const testnets: string[] = [];
  before(async () => {
    for (const baseFee of [0, 1]) {
      const node = await startInProcessNode({ chainId: 97, baseFee });
      await mineBlocks(node, 8);
      const bsc = await BscEndpoint.before(node.client);
      servers.unshift(bsc, node);
      testnets.push(bsc.url);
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

  async function init(change: Partial<InitOptions> = {}): Promise<string> {
    const given = {
      network: "bscTestnet",
      deployment: writeDeploymentFile(97, HOME),
      publicUrl: "https://relayer.one.net",
    };
    const options: InitOptions = { ...given, port: 7_400, rpc: [await rpc()], config, ...change };
    return (await initRelayer(options, new AbortController().signal)).join("\n");
  }

  /** Returns the option that a refusal names. */
  async function rejected(change: Partial<InitOptions>): Promise<string | undefined> {
    const error: unknown = await init(change).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "CONFIG_INVALID");
    return ((error as RelayerError).context.problems as readonly string[])[0]?.split(":")[0];
  }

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
