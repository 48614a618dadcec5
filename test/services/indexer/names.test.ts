import { expect } from "chai";
import { ethers } from "hardhat";
import type { Deployment } from "../../../deploy/deployment";
import { nodeOf } from "../../../protocol/names";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { buyName } from "../../support/scenes/buyName";
import { deployHome } from "../../support/scenes/deployment";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";

describe("Indexer: .cos names", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let indexer: RunningIndexer;
  let ada = "";
  let bob = "";
  const namesAs = async (account: string) => deployment.names!.connect(await ethers.getSigner(account));
  async function get(path: string): Promise<unknown> {
    await indexer.reached(await ethers.provider.getBlockNumber());
    return indexer.get(path);
  }

  before(async () => {
    deployment = await deployHome();
    [ada, bob] = (await ethers.getSigners()).slice(-2).map(({ address }) => address.toLowerCase()) as [string, string];
    await buyName(deployment, "billy", ada);
    await buyName(deployment, "bi1ly", bob);
    await (await namesAs(ada)).give(nodeOf("billy.cos"), "bob", bob, 0, "0x");
    endpoint = await startInProcessEndpoint();
    indexer = await runIndexer([
      { name: "home", deploymentFile: deployment.deploymentFile, rpcUrls: [endpoint.url], finality: "latest" },
    ]);
  });
  after(async () => {
    await indexer.stop();
    await endpoint.stop();
  });

  it("resolves a name with or without .cos or as user@name, and reports an older look-alike name (billy for bi1ly)", async () => {
    expect(await get("/names/billy")).to.deep.equal({ name: "billy.cos", holder: ada });
    expect(await get("/names/bi1ly.cos")).to.deep.equal({ name: "bi1ly.cos", holder: bob, resembles: "billy.cos" });
    expect(await get("/names/b0b@billy")).to.deep.equal({ name: "b0b.billy.cos", resembles: "bob.billy.cos" });
    expect(await get("/search?q=Bob@billy")).to.deep.equal([
      { kind: "addresses", id: bob, label: "Account bob@billy" },
    ]);
    expect((await indexer.request("/names/a_b")).status).to.equal(404);
    expect((await indexer.request(`/names?accounts=${Array(101).fill(ada).join()}`)).status).to.equal(400);
  });

  it("shows an account's primary name only while the account has set it and still owns it", async () => {
    const shown = () => get(`/names?accounts=${ada},${bob}`);
    expect(await shown()).to.deep.equal({});
    await (await namesAs(ada)).setPrimary(nodeOf("billy.cos"));
    await (await namesAs(bob)).setPrimary(nodeOf("bob.billy.cos"));
    expect(await shown()).to.deep.equal({ [ada]: "billy.cos", [bob]: "bob.billy.cos" });
    await (await namesAs(ada)).transferFrom(ada, bob, nodeOf("billy.cos"));
    expect(await shown()).to.deep.equal({ [bob]: "bob.billy.cos" });
    expect(await get(`/players/${ada}/names`)).to.deep.equal({ rows: [] });
    expect(await get(`/players/${bob}/names`))
      .to.have.property("rows")
      .with.lengthOf(3);
  });
});
