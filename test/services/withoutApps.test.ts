import { expect } from "chai";
import { ZeroAddress, getAddress, id } from "ethers";
import { CORE_CONTRACT_NAMES, requireContract } from "../../protocol/api/onchainConfig";
import type { Closable } from "../../runtime/lifecycle";
import { createLog } from "../../runtime/log/log";
import { chainAt } from "../../services/files/pinning/sources";
import { APPS } from "../../services/indexer/apps/apps";
import type { KeeperConfig } from "../../services/keeper/keeperConfig";
import { startKeeper } from "../../services/keeper/startKeeper";
import { appContracts, optionalContracts } from "../../services/supervisor/describeNetwork";
import { runIndexer } from "../support/scenes/runningIndexer";
import { writeDeploymentFile } from "../support/deploymentFile";
import { hardhatChain, siteOf } from "../support/scenes/siteFile";

const ADDRESS = getAddress(`0x${"cc".repeat(20)}`);
/** No test below needs a chain, so nothing listens here. */
const NOWHERE = "http://127.0.0.1:1";
const CORE = [...CORE_CONTRACT_NAMES, "Gateway", "Rollup"];
const deployed = (...names: readonly string[]) =>
  Object.fromEntries(names.map((name) => [name, { address: ADDRESS, block: 0 }]));
const log = createLog({ operator: "test", level: "error" }, process.stdout);

describe("Site services: deployment without optional applications", () => {
  const closables: Closable[] = [];
  afterEach(async () => {
    for (const each of closables.splice(0)) await each.close();
  });

  const siteWith = (...names: readonly string[]) =>
    siteOf({
      chains: [hardhatChain(writeDeploymentFile(31_337, deployed(...CORE, ...names)), NOWHERE)],
      sequencer: NOWHERE,
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: { privateKey: id("keeper") } },
    });

  it("passes only the deployed contracts to the web app", () => {
    const contracts = appContracts({ contracts: deployed(...CORE) });
    expect(contracts).to.have.all.keys(CORE);
    expect(() => requireContract(contracts, "World")).to.throw(RangeError);
    const withApps = { contracts: deployed(...CORE, "World"), external: deployed("EAS") };
    expect(requireContract(appContracts(withApps), "World")).to.equal(ADDRESS);
    expect(optionalContracts(withApps)).to.include({ World: ADDRESS, EAS: ADDRESS }).and.not.have.property("COSToken");
  });

  it("responds with 404 APP_NOT_DEPLOYED on the indexer routes of every optional application", async () => {
    const deploymentFile = { chainId: 31_337, contracts: deployed(...CORE), handedOver: true };
    const indexer = await runIndexer([{ name: "home", rpcUrls: [NOWHERE], finality: "latest", deploymentFile }], {
      follow: false,
    });
    closables.push({ name: "indexer", close: () => indexer.stop() });
    const paths = APPS.flatMap(({ routes = [] }) => routes.map(({ path }) => path.replace(/:\w+/g, "1")));
    expect(paths).not.to.be.empty;
    for (const path of paths) {
      const response = await indexer.request(path);
      expect(response.status, path).to.equal(404);
      expect(await response.text(), path).to.contain("APP_NOT_DEPLOYED");
    }
    expect(await indexer.get("/tokens")).to.deep.equal([]);
    expect(await indexer.get("/search?q=nobody")).to.deep.equal([]);
  });

  it("serves the keeper's poll routes only if the Polls contract is deployed", async () => {
    for (const [names, status] of [
      [[], 404],
      [["Polls"], 200],
    ] as const) {
      const keeper = await startKeeper({ ...(siteWith(...names).keeper as KeeperConfig), port: 0 }, log);
      closables.push(...keeper.closables);
      expect((await fetch(`${keeper.address}/health`)).status).to.equal(200);
      expect((await fetch(`${keeper.address}/keeper`)).status).to.equal(status);
    }
  });

  it("makes the file server's lookups of land parcels, user creations and pinned files return nothing, without any RPC call", async () => {
    const request = () => Promise.reject(new Error("The file server must not call the chain."));
    const chain = chainAt({ request, addressOf: async () => undefined }, log);
    const found = [await chain.sceneAt(0, 0), await chain.creationOf("1"), await chain.listingOf(ZeroAddress, "")];
    expect(found).to.deep.equal([undefined, undefined, undefined]);
  });
});
