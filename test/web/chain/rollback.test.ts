import { expect } from "chai";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import { CORE_CONTRACT_NAMES, type OnchainConfig } from "../../../protocol/api/onchainConfig";
import { addRollupRoutes } from "../../../relayer/layer2/sequencer/api/layer2Routes";
import { Router } from "../../../relayer/layer2/sequencer/api/router";
import { SubmissionRate } from "../../../relayer/layer2/sequencer/api/submissionRate";
import { systemClock } from "../../../runtime/systemClock";
import type { Fetch } from "../../../sdk/transport/fetch";
import { SEARCHES_PER_FULL, isNewRollback, type Entry } from "../../../web/src/chain/journal";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { sendOnLayer2 } from "../../../web/src/chain/layer2";
import { Site } from "../../../web/src/chain/site";
import { connectAccount, type ConnectedAccount } from "../../../web/src/chain/transact";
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

/**
 * Returns a site with the sequencer that is running at the time of each request. Its chain has no contract accounts.
 * @param posted The hashes of the transactions that its indexer lists.
 */
function siteOf(current: () => Running, posted: ReadonlySet<string>): Site {
  const fetcher: Fetch = async (url, { method, body }) => {
    if (url.endsWith("/rpc")) return Response.json([{ id: 0, result: "0x" }]);
    if (url.startsWith("/api/events")) {
      const rows = [...posted].filter((hash) => url.includes(hash)).map((transaction) => ({ transaction }));
      return Response.json({ rows });
    }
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

const pay = (user: ConnectedAccount, label: string, to: number) =>
  sendOnLayer2(user, { label, account: accountOf(1) }, (client) =>
    client.send({ kind: "Transfer", from: balanceOf(1), to, amount: 100n }),
  );

const statesOf = ({ journal }: ConnectedAccount) =>
  Object.fromEntries(journal.entries().map(({ label, state }) => [label, state]));

describe("Web app: a confirmed payment that the sequencer rolls back", () => {
  let running: Running;
  let site: Site;
  let posted: Set<string>;
  let user: ConnectedAccount;
  let openTab: () => ConnectedAccount;
  let rollBack: () => Promise<void>;

  beforeEach(async () => {
    const chain = new MemoryChain();
    const directory = newDirectory();
    fund(chain, 3, FUNDS);
    running = await begin(directory, chain, { send: false });
    posted = new Set();
    site = siteOf(() => running, posted);
    const { address, privateKey } = walletOf(1);
    const wallet = keyWallet(site, { address, unlock: async () => privateKey });
    const store = memoryTextStore();
    openTab = () => connectAccount(site, { address, wallet }, store, NO_REVIEW);
    user = openTab();

    const opening = { kind: "TransferToNew", from: balanceOf(0), to: player(5).address, amount: 10n } as const;
    await running.sequencer.intake.submit("other", [signed(opening, 0, 0n)]);
    await pay(user, "kept", balanceOf(2));
    await pay(user, "lost", balanceOf(3));

    // During a long outage, a deposit takes the leaf of the second payment's receiver.
    rollBack = async () => {
      await running.stop();
      chain.enqueue({ kind: "Deposit", to: player(6).address, balance: 0, asset: 0, amount: 1n });
      chain.ahead = 2_000n;
      running = await begin(directory, chain);
    };
  });

  afterEach(() => running.stop());

  it("is reported and listed as rolled back, while another stays confirmed, and can be made again [WEBAPP-26]", async () => {
    expect(await user.journal.findRollbacks(site)).to.equal(false);
    await rollBack();
    expect(await user.journal.findRollbacks(site)).to.equal(true);
    expect(statesOf(user)).to.deep.equal({ kept: "done", lost: "rolledBack" });
    expect(balance(running, 1)).to.equal(FUNDS - 100n);
    const entries = user.journal.entries();
    expect(entries.filter(isNewRollback).map(({ label }) => label)).to.deep.equal(["lost"]);
    const indexed = new Set(entries.filter(({ state }) => state === "done").map(({ id }) => id));
    expect(unindexedEntries(entries, indexed).map(({ label }) => label)).to.deep.equal(["lost"]);

    await pay(user, "again", balanceOf(2));
    expect(balance(running, 1)).to.equal(FUNDS - 200n);
  });

  it("is found by a page that stayed open through the outage", async () => {
    await user.journal.findRollbacks(site);
    await rollBack();
    for (const entry of user.journal.entries()) user.journal.put({ ...entry, at: entry.at - 2_000_000 });
    for (let count = 0; count < SEARCHES_PER_FULL; count++) await user.journal.findRollbacks(site);
    expect(statesOf(user)).to.deep.equal({ kept: "done", lost: "rolledBack" });
  });

  it("stays confirmed if the indexer has found it in a posted batch", async () => {
    await rollBack();
    for (const { id } of user.journal.entries()) posted.add(id);
    expect(await user.journal.findRollbacks(site)).to.equal(false);
    expect(statesOf(user)).to.deep.equal({ kept: "done", lost: "done" });
  });

  it("can be made again in its own tab after another tab has sent a transaction", async () => {
    await pay(user, "lost too", balanceOf(3));
    await pay(user, "lost as well", balanceOf(3));
    await rollBack();
    const other = openTab();
    await other.journal.findRollbacks(site);
    await pay(other, "elsewhere", balanceOf(2));
    await pay(user, "again", balanceOf(2));
    expect(balance(running, 1)).to.equal(FUNDS - 300n);
  });

  it("does not hide that a later payment may have been executed without a receipt", async () => {
    const losingReceipt = sendOnLayer2(user, { label: "unknown", account: accountOf(1) }, async (client) => {
      await client.send({ kind: "Transfer", from: balanceOf(1), to: balanceOf(2), amount: 100n });
      throw new Error("The response was lost.");
    });
    expect(await losingReceipt.catch((cause: unknown) => cause)).to.have.property("code", "PENDING");
    // The sequencer denies both payments, although it has executed them.
    const denied = { lost: "rolledBack", unknown: "replaced" } as const;
    for (const [label, state] of Object.entries(denied)) {
      user.journal.put({ ...(user.journal.entries().find((each) => each.label === label) as Entry), state });
    }
    const error = await pay(user, "again", balanceOf(2)).catch((cause: unknown) => cause);
    expect(error).to.have.property("code", "NONCE_MOVED");
    expect(balance(running, 1)).to.equal(FUNDS - 300n);
  });
});
