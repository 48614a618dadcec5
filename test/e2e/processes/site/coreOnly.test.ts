import { expect } from "chai";
import { buildArtifacts } from "../../../../deploy/contracts";
import { CORE_CONTRACTS } from "../../../../deploy/coreContracts";
import { startPlayground, type Playground } from "../../../../devnet/site/playground";
import { playScriptedMatch } from "../../../../devnet/traffic/scriptedPlayer";
import { playOnLayer2 } from "../../../../devnet/traffic/layer2";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../../support/until";

describe("A site on a deployment without optional applications", function () {
  this.timeout(600_000);
  let playground: Playground | undefined;
  after(() => playground?.stop());

  it("lets players finish a rollup game and withdraw", async () => {
    playground = await startPlayground({
      directory: temporaryFolder("core-only-"),
      artifacts: () => Promise.resolve(buildArtifacts()),
      onProgress: (line) => console.log(`    ${line}`),
      challengeSeconds: 20,
      pollMs: 900,
      apps: [],
    });
    const { network, webApp } = playground;
    for (const { deployment } of [network.home, network.remote]) {
      expect(Object.keys(CORE_CONTRACTS)).to.include.members(Object.keys(deployment.deploymentFile.contracts));
      expect(deployment.deploymentFile.external).to.equal(undefined);
    }

    // The scripts play through the web server, and throw unless the game pays out the right amounts.
    const [players, { exits }] = await Promise.all([
      playScriptedMatch(webApp.url),
      playOnLayer2(network, webApp.url, () => undefined, new AbortController().signal),
    ]);
    expect(players).to.have.lengthOf(2);
    expect(exits).to.equal(1);
    await until("the indexer has batch 1", async () => (await fetch(`${webApp.url}/api/batches/1`)).ok, LONG_WAIT);
  });
});
