import { expect } from "chai";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import { CORE_CONTRACT_NAMES, type OnchainConfig } from "../../../protocol/api/onchainConfig";
import { addRollupRoutes } from "../../../relayer/layer2/sequencer/api/layer2Routes";
import { Router } from "../../../relayer/layer2/sequencer/api/router";
import { SubmissionRate } from "../../../relayer/layer2/sequencer/api/submissionRate";
import { systemClock } from "../../../runtime/systemClock";
import type { Fetch } from "../../../sdk/transport/fetch";
import { isNewRollback } from "../../../web/src/chain/journal";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { sendOnLayer2 } from "../../../web/src/chain/layer2";
import { Site } from "../../../web/src/chain/site";
import { connectAccount } from "../../../web/src/chain/transact";
import { unindexedEntries } from "../../../web/src/features/wallet/activityRows";
import { NO_REVIEW } from "../../../web/src/ui/review";
import {
  MemoryChain,
  accountOf,
  balance,
  balanceOf,
  begin,
  fund,
  newDirectory,
  player,
  signed,
  type Running,
} from "../../support/layer2/sequencer";
import { VENUE, walletOf } from "../../support/scenes/layer2Scene";
import { NETWORK } from "../../support/scenes/playScene";

const FUNDS = 1_000_000n;

/** Returns a site with the sequencer that is running at the time of each request. Its chain has no contract accounts. */
function siteOf(current: () => Running): Site {
  const fetcher: Fetch = async (url, { method, body }) => {
    if (url.endsWith("/rpc")) return Response.json([{ id: 0, result: "0x" }]);
    const router = new Router({ error: () => undefined });
    const deps = { ...VENUE, mode: "calldata", fastStakes: new Map(), sequencer: current().sequencer } as const;
    addRollupRoutes(router, deps, new SubmissionRate(1_000, 1_000, systemClock));
    const response = await router.respond({
      method: method === "POST" ? "POST" : "GET",
      url,
      sender: { id: "page", address: "127.0.0.1", ip: "127.0.0.1" },
      contentType: "application/json",
      body: body === undefined ? undefined : Buffer.from(body),
    });
    return new Response(response.body, { status: response.status });
  };
  const chainId = Number(VENUE.chainId);
  const contracts = Object.fromEntries(CORE_CONTRACT_NAMES.map((name) => [name, VENUE.rollup]));
  const chains = [{ chainId, name: "Home", nativeSymbol: "BNB", walletRpc: "", gateway: VENUE.rollup }];
  const onchain = { chains, contracts: contracts as OnchainConfig["contracts"], tokens: [] };
  return new Site({ origin: "", fetcher }, { ...NETWORK, chainId, rollup: VENUE.rollup }, onchain);
}

describe("Web app: a confirmed payment that the sequencer rolls back", () => {
  it("is reported and listed as rolled back, while another stays confirmed, and can be made again [WEBAPP-26]", async () => {
    const chain = new MemoryChain();
    const directory = newDirectory();
    fund(chain, 3, FUNDS);
    let running = await begin(directory, chain, { send: false });
    await using cleanup = new AsyncDisposableStack();
    cleanup.defer(() => running.stop());
    const site = siteOf(() => running);
    const { address, privateKey } = walletOf(1);
    const wallet = keyWallet(site, { address, unlock: async () => privateKey });
    const user = connectAccount(site, { address, wallet }, memoryTextStore(), NO_REVIEW);
    const pay = (label: string, to: number) =>
      sendOnLayer2(user, { label, account: accountOf(1) }, (client) =>
        client.send({ kind: "Transfer", from: balanceOf(1), to, amount: 100n }),
      );
    const states = () => Object.fromEntries(user.journal.entries().map(({ label, state }) => [label, state]));

    const opening = { kind: "TransferToNew", from: balanceOf(0), to: player(5).address, amount: 10n } as const;
    await running.sequencer.intake.submit("other", [signed(opening, 0, 0n)]);
    await pay("kept", balanceOf(2));
    await pay("lost", balanceOf(3));
    expect(await user.journal.findRollbacks(site)).to.equal(false);

    // During a long outage, a deposit takes the leaf of the second payment's receiver.
    await running.stop();
    chain.enqueue({ kind: "Deposit", to: player(6).address, balance: 0, asset: 0, amount: 1n });
    chain.ahead = 2_000n;
    running = await begin(directory, chain);
    expect(await user.journal.findRollbacks(site)).to.equal(true);
    expect(states()).to.deep.equal({ kept: "done", lost: "rolledBack" });
    expect(balance(running, 1)).to.equal(FUNDS - 100n);
    const entries = user.journal.entries();
    expect(entries.filter(isNewRollback).map(({ label }) => label)).to.deep.equal(["lost"]);
    const indexed = new Set(entries.filter(({ state }) => state === "done").map(({ id }) => id));
    expect(unindexedEntries(entries, indexed).map(({ label }) => label)).to.deep.equal(["lost"]);

    await pay("again", balanceOf(2));
    expect(balance(running, 1)).to.equal(FUNDS - 200n);
  });
});
