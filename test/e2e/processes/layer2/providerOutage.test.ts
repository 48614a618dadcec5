import { expect } from "chai";
import { hexlify } from "ethers";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../../devnet/bsc/endpoint";
import { nodeRpc } from "../../../../devnet/nodes/nodes";
import { FaultyEndpoint } from "../../../support/endpoints/faultyEndpoint";
import { player } from "../../../support/layer2/ledger";
import { LONG_WAIT, until } from "../../../support/until";
import { Layer1Process, TIMEOUT_MS, leafOf } from "./support";

const EXPECTED = { receiver: hexlify(player(1).address), asset: 0 };

describe("Sequencer process: two RPC providers", function () {
  this.timeout(TIMEOUT_MS);
  let layer1: Layer1Process;
  let voted: BscEndpoint;
  let providers: FaultyEndpoint[] = [];

  before(async () => {
    layer1 = await Layer1Process.start(2, 1_000n);
    voted = await BscEndpoint.before(layer1.node.url);
    providers = [await FaultyEndpoint.before(voted.url), await FaultyEndpoint.before(voted.url)];
  });

  after(async () => {
    await Promise.all(layer1?.sequencers.map((sequencer) => sequencer.stop()) ?? []);
    await Promise.all([...providers, voted].map((endpoint) => endpoint?.stop()));
    await layer1?.stop();
  });

  it("acknowledges and posts transactions while either provider is down", async () => {
    const { hash } = await nodeRpc<{ readonly hash: string }>(voted.url, "eth_getBlockByNumber", ["0x0", false]);
    const votes = { trustedBlock: hash, epochLength: BSC_TESTNET_RULES.epochLength };
    const chain = { rpcUrls: providers.map(({ url }) => url), finality: "finalized", votes };
    const sequencer = await layer1.sequencer({ name: "two", key: layer1.keys.sequencer, ageMs: 300, chain });
    await layer1.taking(sequencer);
    const account = await sequencer.player(0);
    for (const [index, down] of providers.entries()) {
      down.set({ kind: "status", status: 502 });
      const { nonce } = await account.transfer(leafOf.balance(0), leafOf.balance(1), 1n, EXPECTED);
      expect(nonce).to.equal(BigInt(index));
      await until("the next batch is posted", async () => (await sequencer.api.info()).posted >= 3n + BigInt(index), {
        ...LONG_WAIT,
        details: sequencer.said,
      });
      down.set();
    }
  });
});
