import { expect } from "chai";
import { JsonRpcProvider } from "ethers";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { createKzg } from "../../../relayer/layer2/kzg/kzg";
import { freePort, startAnvil, type LocalNode } from "../../../devnet/nodes/nodes";
import { startRelayerProcess, type RelayerProcess } from "../../../devnet/relayerProcess";
import { mined } from "../../../sdk/chain/mined";
import { accountOf } from "../../support/localAccounts";
import {
  Layer2,
  PARAMS,
  bodyOf,
  deployRollupFrom,
  type PostedBatch,
  type RollupFixture,
} from "../../support/layer2/rollup";
import { writeRollupDeployment } from "../../support/deploymentFile";
import { LONG_WAIT, until } from "../../support/until";

/** Longer than any step takes on a busy machine. */
const TIMEOUT_MS = 240_000;
const CHALLENGER_ACCOUNT = 7;
const PAYOUT = "0x00000000000000000000000000000000000ca5e6";

describe("Relayer challenger role: end to end on Anvil", function () {
  this.timeout(3 * TIMEOUT_MS);
  let directory: string;
  let node: LocalNode;
  let provider: JsonRpcProvider;
  let fixture: RollupFixture;
  let layer2: Layer2;
  let relayer: RelayerProcess;
  const prover = accountOf(CHALLENGER_ACCOUNT);

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), "challenger-"));
    node = await startAnvil({ chainId: 31_337, blockTime: 1 });
    provider = new JsonRpcProvider(node.url, 31_337, { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 });
    fixture = await deployRollupFrom(Array.from({ length: 5 }, (_, index) => accountOf(index).connect(provider)));
    layer2 = new Layer2(fixture);
    await layer2.deposit(0, 1_000n);
    await layer2.post(await layer2.draft([bodyOf(layer2, 1)]));

    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const yaml = stringify({
      operator: "challenger",
      roles: { challenger: true },
      send: true,
      chains: [
        {
          name: "here",
          deployment: await writeRollupDeployment(fixture),
          rpcUrls: [node.url],
          finality: "latest",
          pollMs: 200,
          maxGasPriceGwei: 100,
        },
      ],
      rollup: { pollMs: 200, payout: PAYOUT },
      sender: { privateKey: prover.privateKey },
      store: { sqlite: "relayer.sqlite" },
      api: { host: "127.0.0.1", port },
    });
    relayer = await startRelayerProcess(yaml, { name: "challenger", directory, url });
  });

  after(async () => {
    await relayer?.stop();
    provider?.destroy();
    await node?.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  /** The end of the process's log. */
  const said = (): string =>
    readdirSync(directory)
      .filter((name) => name.endsWith(".log"))
      .map((name) => readFileSync(join(directory, name), "utf8").slice(-3_000))
      .join();

  /** Waits until the process has proven the batch false and taken its reward. */
  async function caught(posted: PostedBatch, rewards: bigint): Promise<void> {
    const { rollup, sequencer } = fixture;
    // Waits for the log: anvil shows the state of a block that it is mining before it has its logs.
    const logs = () => rollup.queryFilter(rollup.filters.FraudProven(posted.batch.number, posted.hash));
    await until("the fraud is proven", async () => (await logs()).length > 0, { ...LONG_WAIT, details: said });
    const [log] = await logs();
    expect(await rollup.isProvenInvalid(posted.hash)).to.equal(true);
    expect(log?.args.slice(2)).to.deep.equal([await sequencer.getAddress(), prover.address, PARAMS.bond / 2n]);
    expect((await rollup.head()).number).to.equal(posted.batch.number - 1n);
    const isPaid = async (): Promise<boolean> => (await provider.getBalance(PAYOUT)) === (rewards * PARAMS.bond) / 2n;
    await until("the prover's reward is paid", isPaid, { ...LONG_WAIT, details: said });
    layer2.forgetFrom(posted);
  }

  it("submits fraud proofs for an invalid calldata batch and an invalid blob batch, and collects both rewards", async () => {
    const { rollup, sequencer } = fixture;
    const lie = Layer2.lie(await layer2.draft([bodyOf(layer2, 0), bodyOf(layer2, 0)]), 1);
    await caught(await layer2.post(lie), 1n);

    await mined(rollup.connect(sequencer).payBond({ value: PARAMS.bond }));
    const hidden = Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0);
    await caught(await layer2.postBlobs(hidden, sequencer, createKzg()), 2n);
  });
});
