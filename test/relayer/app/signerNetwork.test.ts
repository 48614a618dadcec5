import { cpSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { AbiCoder, computeAddress, id } from "ethers";
import { stringify } from "yaml";
import { ownerKeyFindings } from "../../../relayer/app/doctor/ownerKeyFindings";
import { signerNetworkFindings } from "../../../relayer/app/doctor/signerNetworkFindings";
import { checkSignerNetworks, markSigners } from "../../../relayer/app/homeNetwork/signerNetwork";
import { signConsent } from "../../../relayer/app/keyConsent";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { openContext } from "../../../relayer/app/openContext";
import type { RelayerConfig } from "../../../relayer/config/config";
import { Store } from "../../../relayer/store/store";
import { writeKeystore } from "../../../runtime/config/keystore";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { listenForRpc } from "../../support/endpoints/loopback";
import { codeOf } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const log = createLog({ operator: "one", level: "silent" }, process.stdout);
const { signal } = new AbortController();
const REGISTRY = `0x${"cc".repeat(20)}`;
const OWNER = computeAddress(id("owner"));
const KEY_OF = id("keyOf(address)").slice(0, 10);
const OPERATOR_OF = id("operatorOf(address)").slice(0, 10);
const coder = AbiCoder.defaultAbiCoder();
const KEY_RECORD = coder.encode(["(address,uint64)"], [[OWNER, 1]]);
const OPERATOR_RECORD = coder.encode(["(uint8,uint8,uint64,address,string)"], [[2, 0, 0, REGISTRY, ""]]);

interface Network {
  readonly chainId: number;
  readonly gateway: string;
}

const MAINNET: Network = { chainId: 56, gateway: `0x${"56".repeat(20)}` };
const TESTNET: Network = { chainId: 97, gateway: `0x${"97".repeat(20)}` };
const REDEPLOYED: Network = { chainId: 97, gateway: `0x${"98".repeat(20)}` };
const LOCAL: Network = { chainId: 31_337, gateway: `0x${"31".repeat(20)}` };

describe("The keys in a validator's folder", () => {
  let folder: string;
  let endpoint: { readonly url: string; stop(): Promise<void> };

  before(async () => {
    // The endpoint answers only what `doctor` asks to find the owner of a signing key.
    endpoint = await listenForRpc(async ({ method, params }) => {
      if (method === "eth_call" && JSON.stringify(params).includes(KEY_OF)) return KEY_RECORD;
      if (method === "eth_call" && JSON.stringify(params).includes(OPERATOR_OF)) return OPERATOR_RECORD;
      throw new Error("the method is disabled");
    });
  });
  after(() => endpoint.stop());
  beforeEach(async () => {
    folder = temporaryFolder("validator-");
    mkdirSync(join(folder, "keys"));
    await addKey("signer");
  });

  async function addKey(name: string, seed = name, passwordName = name): Promise<object> {
    await writeKeystore(join(folder, `keys/${name}.json`), id(seed), `of ${seed}`, { light: true });
    writeFileSync(join(folder, `keys/${passwordName}.password`), `of ${seed}`, { mode: 0o600 });
    return sourceOf(name);
  }
  const sourceOf = (name: string): object => ({ keystore: `keys/${name}.json`, passwordFile: `keys/${name}.password` });

  /** Writes a configuration file, and loads it. */
  function configure({ chainId, gateway }: Network, change: object = {}, name = "relayer.yaml"): RelayerConfig {
    const deployment = writeDeploymentFile(chainId, { Gateway: gateway, ValidatorRegistry: REGISTRY });
    const trust = chainId === LOCAL.chainId ? {} : { votes: { trustedBlock: id("block") } };
    const chains = [{ name: "home", deployment, rpcUrls: [endpoint.url], ...trust }];
    const file = { operator: "one", roles: { attestor: true }, chains, signer: sourceOf("signer"), ...change };
    writeFileSync(join(folder, name), stringify(file));
    return loadConfig(join(folder, name), {});
  }

  /** Does what a start does with the signing keys. Returns true if it accepts them. */
  async function accepts(config: RelayerConfig): Promise<boolean> {
    try {
      markSigners(await checkSignerNetworks(config), log);
      return true;
    } catch (error) {
      expect(error).to.have.property("code", "CONFIG_INVALID");
      return false;
    }
  }

  /** Leaves in a store what a relayer of 3.0.0 wrote on a chain, and the gateway of a lane if it had one. */
  async function ranBefore({ store: location }: RelayerConfig, chainId: number, gateway?: string): Promise<void> {
    const store = await Store.open(location);
    const { db } = store.engine;
    await db
      .insertInto("evidence_cursors")
      .values({ chain_id: BigInt(chainId), block: 1n })
      .execute();
    if (gateway !== undefined) {
      const ends = { source_chain_id: BigInt(chainId), source_gateway: gateway, target_chain_id: 1n };
      await db
        .insertInto("lanes")
        .values({ id: gateway, ...ends, target_gateway: REGISTRY })
        .execute();
    }
    await store.close();
  }

  describe("a signing key", () => {
    it("adopts the network of its first start, and then neither starts nor consents on another one", async () => {
      const closables: Closable[] = [];
      await openContext(configure(MAINNET), log, undefined, closables);
      for (const { close } of closables) await close();
      expect(readdirSync(join(folder, "keys"))).to.include("signer.network");
      rmSync(join(folder, "relayer.sqlite"));
      for (const other of [TESTNET, LOCAL, { ...MAINNET, gateway: TESTNET.gateway }]) {
        const config = configure(other);
        expect(await codeOf(openContext(config, log, undefined, []))).to.equal("CONFIG_INVALID");
        const consent = signConsent(config, OWNER, { prompt: undefined, warn: () => undefined });
        expect(await codeOf(consent)).to.equal("CONFIG_INVALID");
        expect((await signerNetworkFindings(config)).map(({ ok }) => ok)).to.deep.equal([false]);
      }
      expect(await accepts(configure(MAINNET))).to.equal(true);
    });

    it("keeps its network if it is renamed, copied with its folder, or used as nextSigner", async () => {
      await accepts(configure(TESTNET));
      const keys = join(folder, "keys");
      folder = temporaryFolder("validator-");
      cpSync(keys, join(folder, "keys"), { recursive: true });
      renameSync(join(folder, "keys/signer.json"), join(folder, "keys/old.json"));
      const fresh = await addKey("fresh");
      expect(await accepts(configure(MAINNET, { signer: sourceOf("old") }))).to.equal(false);
      expect(await accepts(configure(MAINNET, { signer: fresh, nextSigner: sourceOf("old") }))).to.equal(false);
      expect(await accepts(configure(MAINNET, { signer: fresh }))).to.equal(true);
    });

    it("is marked next to the data if it is in a remote signer and the folder of the keys cannot be written", async () => {
      rmSync(join(folder, "keys"), { recursive: true });
      writeFileSync(join(folder, "keys"), "");
      const signer = { address: OWNER, rpc: endpoint.url };
      expect(await accepts(configure(TESTNET, { signer }))).to.equal(true);
      expect(await accepts(configure(REDEPLOYED, { signer }))).to.equal(false);
    });

    it("survives a new deployment on a local chain, but cannot move on to a public one", async () => {
      expect(await accepts(configure(LOCAL))).to.equal(true);
      expect(await accepts(configure({ ...LOCAL, gateway: TESTNET.gateway }))).to.equal(true);
      expect(await accepts(configure(TESTNET))).to.equal(false);
    });

    it("is refused if its mark is damaged", async () => {
      writeFileSync(join(folder, "keys/signer.network"), "{");
      expect(await accepts(configure(TESTNET))).to.equal(false);
    });
  });

  describe("a signing key of 3.0.0, which has no mark", () => {
    it("is refused if its store has served another chain or gateway", async () => {
      await ranBefore(configure(TESTNET), TESTNET.chainId, TESTNET.gateway);
      expect(await accepts(configure(MAINNET))).to.equal(false);
      expect(await accepts(configure(REDEPLOYED))).to.equal(false);
      expect(await accepts(configure(TESTNET))).to.equal(true);
    });

    it("is refused if another network's configuration names it, but not if that one has its own key", async () => {
      const store = { sqlite: "data/mainnet.sqlite" };
      configure(TESTNET);
      expect(await accepts(configure(MAINNET, { store }, "mainnet.yaml"))).to.equal(false);
      const signer = await addKey("mainnet");
      expect(await accepts(configure(MAINNET, { store, signer }, "mainnet.yaml"))).to.equal(true);
      expect(await accepts(configure(TESTNET))).to.equal(true);
    });

    it("stays with the mainnet if it has served both networks, and fails doctor", async () => {
      const testnet = configure(TESTNET);
      const mainnet = configure(MAINNET, {}, "mainnet.yaml");
      for (const { chainId } of [TESTNET, MAINNET]) await ranBefore(mainnet, chainId);
      expect([await accepts(testnet), await accepts(mainnet)]).to.deep.equal([false, true]);
      expect((await signerNetworkFindings(mainnet)).map(({ ok }) => ok)).to.deep.equal([false]);
    });
  });

  describe("an owner's key", () => {
    const verdicts = async (network: Network): Promise<readonly boolean[]> =>
      (await ownerKeyFindings(configure(network), signal)).map(({ ok }) => ok);

    it("fails doctor on the mainnet while its password is there too", async () => {
      await addKey("owner");
      expect([await verdicts(MAINNET), await verdicts(TESTNET)]).to.deep.equal([[false], []]);
      rmSync(join(folder, "keys/owner.password"));
      expect(await verdicts(MAINNET)).to.deep.equal([true]);
    });

    it("is recognized by its address if it and its password have other names", async () => {
      expect(await verdicts(MAINNET)).to.deep.equal([true]);
      await addKey("stake", "owner", "other");
      expect(await verdicts(MAINNET)).to.deep.equal([false]);
    });
  });
});
