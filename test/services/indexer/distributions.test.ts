import { expect } from "chai";
import { ethers } from "hardhat";
import type { Holding } from "../../../protocol/token/allocation";
import { declaredHoldings } from "../../../protocol/apps/distribution/declaredHoldings";
import { mined } from "../../../sdk/chain/mined";
import { deployDistributions } from "../../support/contracts/distributions";
import { LOCAL, paramsOf } from "../../support/contracts/qsc";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { idleGateway } from "../../support/scenes/idleGateway";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";

describe("Indexer: token distributions (allocations that an issuer declares before creating a token)", () => {
  let scene: Awaited<ReturnType<typeof deployDistributions>>;
  let endpoint: InProcessEndpoint;
  let indexer: RunningIndexer;
  const declare = async (symbol: string, rows = [scene.free, scene.locked]) =>
    declaredHoldings((await mined(scene.distributions.declare(symbol, rows))).logs) as [Holding, Holding];
  async function create(symbol: string, holdings: Holding[]) {
    await scene.factory.connect(scene.of.alice).createQSC(paramsOf(scene.of, { symbol, holdings }), scene.code);
    return ethers.getContractAt("QSC", await scene.factory.tokenOf(symbol), scene.of.banker);
  }
  async function get(symbol: string): Promise<unknown> {
    await indexer.reached(await ethers.provider.getBlockNumber());
    return indexer.get(`/tokens/${LOCAL}/${await scene.factory.addressOf(scene.of.alice, symbol, LOCAL)}/distribution`);
  }

  before(async () => {
    scene = await deployDistributions();
    const block = await ethers.provider.getBlockNumber();
    const contracts = {
      Gateway: { address: await idleGateway(), block },
      QSCFactory: { address: scene.factory.target, block },
      Distributions: { address: scene.distributions.target, block },
    };
    endpoint = await startInProcessEndpoint();
    const deploymentFile = { chainId: Number(LOCAL), contracts };
    indexer = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }]);
  });
  after(async () => {
    await indexer.stop();
    await endpoint.stop();
  });

  it("shows the last declared allocations as funded once the token is created with them, even if more is minted later", async () => {
    await declare("APP", [scene.locked]);
    const holdings = await declare("APP");
    expect(await get("APP")).to.deep.equal({ state: "none", allocations: [] });
    await (await create("APP", holdings)).issue(scene.of.bob, 1);
    const allocations = [scene.free, scene.locked].map((row, at) => ({
      ...row,
      amount: `${row.amount}`,
      beneficiary: row.beneficiary.toLowerCase(),
      holder: holdings[at]!.account.toLowerCase(),
    }));
    expect(await get("APP")).to.deep.equal({ state: "filled", allocations });
  });

  it("reports a distribution as broken if the token was created with other holdings than its issuer declared [DIST-5]", async () => {
    const frauds: Record<string, (locked: Holding) => Holding[]> = {
      UNLOCKED: (locked) => [{ ...locked, account: scene.locked.beneficiary }],
      LESS: (locked) => [{ ...locked, amount: 1n }],
      MORE: (locked) => [locked, { account: scene.of.alice.address, amount: 1n }],
      LATER: () => [],
    };
    for (const [symbol, instead] of Object.entries(frauds)) {
      const [free, locked] = await declare(symbol);
      await (await create(symbol, [free, ...instead(locked)])).issue(locked.account, locked.amount);
    }
    for (const symbol of Object.keys(frauds)) {
      expect(await get(symbol), symbol).to.deep.equal({ state: "broken", allocations: [] });
    }
  });
});
