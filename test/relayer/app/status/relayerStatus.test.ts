import { expect } from "chai";
import { readStatus, statusLines } from "../../../../relayer/app/status/relayerStatus";
import { Store } from "../../../../relayer/store/store";
import { freePort } from "../../../../devnet/nodes/nodes";
import { startCannedEndpoint } from "../../../support/endpoints/cannedEndpoint";
import { twoChains } from "../twoChains";

const SENDER = `0x${"5e".repeat(20)}`;

describe("relayer status command: unavailable or stalled chains", () => {
  let store: Store;
  before(async () => {
    store = await Store.open({ sqlite: ":memory:" });
  });
  after(() => store.close());

  it("flags every state that it cannot read, a stuck transaction and the unresponsive relayer process", async () => {
    const port = await freePort();
    const unavailable = await freePort();
    const config = twoChains(() => ({ rpcUrls: [`http://127.0.0.1:${unavailable}`] }), { api: { port }, send: true });
    const since = Date.UTC(2026, 0, 2, 3, 4, 5);
    const request = { chainId: 31_338n, sender: SENDER, to: SENDER, data: "0x", gasLimit: 21_000n };
    await store.transactions.reserve({ ...request, key: "first", createdAt: since }, 1n);
    const accounts = { signer: undefined, sender: SENDER };
    const lines = statusLines(await readStatus(config, store, accounts, new AbortController().signal));

    expect(lines).to.include.members([
      "chain-1: open transactions 0",
      "chain-2: open transactions 1, the oldest since 2026-01-02T03:04:05Z",
    ]);
    const needs = lines.filter((line) => line.startsWith("! ")).map((line) => line.split(" is unknown")[0]);
    expect(needs).to.have.members([
      "! the relayer is not responding. Start it, or check its log for overload if it is already running.",
      "! a transaction has been pending on chain-2 since 2026-01-02T03:04:05Z",
      "! the state of the lane chain-1 → chain-2",
      "! the state of the lane chain-2 → chain-1",
      ...["chain-1", "chain-2"].flatMap((chain) => [
        `! the final block of ${chain}`,
        `! the state of the signer set (${chain})`,
        `! the state of the balance (${chain})`,
      ]),
    ]);
    expect(lines[0]).to.match(/^unhealthy: 10 /);
    expect(lines.slice(1, 11).filter((line) => line.startsWith("! "))).to.have.length(10);
    expect(lines.join("\n")).not.to.include("rollup");
  });

  it("flags a chain whose finalized block is older than finalWithinSeconds", async () => {
    const timestamp = 1_700_000_000;
    const endpoint = await startCannedEndpoint({
      eth_getBlockByNumber: { number: "0x7", timestamp: `0x${timestamp.toString(16)}` },
    });
    const port = await freePort();
    const config = twoChains((each) => ({ rpcUrls: [endpoint.url], ...(each === 2 && { finalWithinSeconds: 60 }) }), {
      api: { port },
    });
    const accounts = { signer: undefined, sender: undefined };
    const lines = statusLines(await readStatus(config, store, accounts, new AbortController().signal));
    await endpoint.stop();
    expect(lines).to.include("chain-1: final block 7 of 2023-11-14T22:13:20Z");
    expect(lines.filter((line) => line.startsWith("! chain-"))).to.have.length(1);
    expect(lines.find((line) => line.startsWith("! chain-2 "))).to.include("final block 7");
  });
});
