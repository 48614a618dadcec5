import { expect } from "chai";
import hre from "hardhat";
import { withChainData } from "../../../tasks/layer2/contract/chainData";
import { Reexecution, type Reexecuted } from "../../../tasks/layer2/contract/reexecution";
import { openSession } from "../../../tasks/session";
import { startInProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { Layer2, bodyOf } from "../../support/layer2/rollup";
import { temporaryFolder } from "../../support/temporaryFolder";
import { postedLayer2 } from "./postedLayer2";

describe("The layer 2 state that a task saves on a live chain", () => {
  it("lets a later run skip the batches that were checked, and still find an invalid one after them", async () => {
    const { file, deployment, layer2 } = await postedLayer2();
    await using cleanup = new AsyncDisposableStack();
    const endpoint = await startInProcessEndpoint();
    cleanup.defer(() => endpoint.stop());
    const config = { ...hre.config, paths: { ...hre.config.paths, root: temporaryFolder("saved-state-") } };
    const session = {
      ...(await openSession(hre, { deployment: file, quiet: true })),
      live: true,
      hre: { ...hre, config },
    };
    const check = async (): Promise<Reexecuted & { readonly startedAt: bigint | undefined }> => {
      const plan = {
        upTo: undefined,
        latest: 0n,
        isFinal: () => false,
        txManager: undefined,
        payout: "",
        say: session.say,
      };
      return withChainData(session, deployment.rollup!, { rpcUrls: endpoint.url }, async (deps) => {
        const startedAt = deps.storage?.open()?.journal.last.batch.number;
        const reexecution = new Reexecution(deps, plan);
        const outcome = await reexecution.run();
        // A longer run saves as it goes.
        await reexecution.replica?.save(true);
        return { ...outcome, startedAt };
      });
    };

    expect(await check()).to.include({ startedAt: undefined, validUpTo: 2n, found: undefined });
    expect(await check()).to.include({ startedAt: 2n, validUpTo: 2n, found: undefined });
    await layer2.run([bodyOf(layer2, 0)]);
    await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const { startedAt, validUpTo, found } = await check();
    expect([startedAt, validUpTo, found?.batch.batch.number]).to.deep.equal([2n, 3n, 4n]);
  });
});
