import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect } from "chai";
import { Transaction, id, parseEther, toBeHex } from "ethers";
import { withGasMargin } from "../../../protocol/gasMargin";
import { CommandError } from "../../../sdk/command/commandError";
import { withStudio, type Studio } from "../../../sdk/command/studio";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import { temporaryFolder } from "../../support/temporaryFolder";

const HONEST = toBeHex(1, 20);
const THIEF = toBeHex(2, 20);
const CONTRACTS = { GameAssets: HONEST, GameQuests: HONEST, RollupVault: HONEST };
/** The contracts that get no permissions, and whose addresses are therefore not pinned. */
const UNPINNED = { GameEngine: HONEST, Marketplace: HONEST, RevenueSplitter: HONEST };
const BLOCK = {
  hash: id("block"),
  parentHash: id("parent"),
  number: 1,
  timestamp: 1,
  difficulty: 0,
  gasLimit: 1,
  gasUsed: 0,
  extraData: "0x",
  transactions: [],
};

describe("withStudio: protecting the developer's key from a malicious site", () => {
  let server: Server, site: string, folder: string;
  let told: { chainId: number; contracts: object; price: bigint; gasPrice: bigint; balance: bigint; code: string };
  /** Values of the transactions that the site has got signed. */
  let signed: bigint[];
  let nonce: number;

  function respond({ id, method, params }: { id: number; method: string; params: string[] }): object {
    if (method === "eth_sendRawTransaction") {
      signed.push(Transaction.from(params[0]).value);
      return { id, error: { code: -32_000, message: "insufficient funds" } };
    }
    const results: Record<string, unknown> = {
      eth_call: toBeHex(told.price, 32),
      eth_gasPrice: toBeHex(told.gasPrice),
      eth_getBalance: toBeHex(told.balance),
      eth_getBlockByNumber: BLOCK,
      eth_getCode: told.code,
      eth_getTransactionCount: toBeHex(nonce),
    };
    return { id, result: results[method] ?? "0x1" };
  }
  const run = (work: (studio: Studio) => Promise<unknown>, options = {}) =>
    withStudio({ site, folder, key: id("studio"), say: () => undefined, ...options }, work).catch(
      (error: unknown) => error,
    );
  const list = ({ provider, wallet }: Studio) =>
    new RollupClient({ rollup: THIEF, vault: THIEF }, provider).listGame(wallet, 1n, 0);

  beforeEach(async () => {
    told = { chainId: 56, contracts: CONTRACTS, price: 1n, gasPrice: 1n, balance: 1n, code: "0x" };
    signed = [];
    nonce = 1;
    folder = temporaryFolder("studio-");
    server = createServer(async (request, reply) => {
      const onchain = { chains: [{ walletRpc: site }], contracts: { ...UNPINNED, ...told.contracts } };
      if (request.url === "/local/faucet") return reply.end(JSON.stringify({ job: 0 }));
      if (request.url === "/local/jobs/0") return reply.end(JSON.stringify({ isDone: true, failure: "nonce too low" }));
      if (request.method === "GET") {
        return reply.end(JSON.stringify({ state: "ready", chainId: told.chainId, rollup: HONEST, onchain }));
      }
      return reply.end(JSON.stringify(([await json(request)].flat() as Parameters<typeof respond>).map(respond)));
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterEach(() => server.close().closeAllConnections());

  it("signs nothing for contracts of another release, but still reads them", async () => {
    told.code = "0x00";
    expect(await run(list))
      .to.be.instanceOf(CommandError)
      .with.property("message")
      .that.contains("GameRegistry");
    expect(signed).to.deep.equal([]);
    expect(await run(async () => "read", { isReadOnly: true })).to.equal("read");
  });

  it("signs no transaction that would push a run's total value and gas above the spending limit", async () => {
    told.price = parseEther("0.02");
    const listTwice = async (studio: Studio) => {
      await list(studio).catch(() => undefined);
      nonce += 1;
      return list(studio);
    };
    expect(await run(listTwice))
      .to.be.instanceOf(CommandError)
      .with.property("message")
      .that.contains("--spend");
    told.price = 1n;
    // The site estimates 1 gas, so the whole gas limit costs about 1 in the native token.
    told.gasPrice = parseEther("1") / withGasMargin(1n);
    expect(await run(list)).to.be.instanceOf(CommandError);
    await run(list, { spend: "1.1" });
    expect(signed).to.deep.equal([parseEther("0.04"), 2n]);
  });

  it("exempts only plain transfers to the developer's chosen address from the spending limit", async () => {
    const value = parseEther("1");
    const pay = (to: string, data = "0x") =>
      run(({ wallet }) => wallet.sendCall("Pay", { to, value, data }), { to: HONEST });
    expect(await pay(THIEF)).to.be.instanceOf(CommandError);
    expect(await pay(HONEST, "0x01")).to.be.instanceOf(CommandError);
    await pay(HONEST);
    expect(signed).to.deep.equal([value]);
  });

  it("reports the cause instead of waiting for funds if the local faucet fails", async () => {
    told.chainId = 31_337;
    told.balance = 0n;
    const error = await run(async () => "done");
    expect(error).to.be.instanceOf(CommandError).with.property("message").that.contains("nonce too low");
  });

  it("reads the saved contract addresses in UTF-16, and names the line of a damaged one", async () => {
    const work = async () => "done";
    const file = join(folder, "chain-56.json");
    const text = JSON.stringify({ rollup: HONEST, ...CONTRACTS }, null, 2);
    writeFileSync(file, `\ufeff${text}`, "utf16le");
    expect(await run(work)).to.equal("done");
    writeFileSync(file, text.replace(HONEST, "0x1"));
    expect(await run(work))
      .to.be.instanceOf(CommandError)
      .with.property("message")
      .that.contains("line 2: rollup");
  });

  it("rejects contract addresses that differ from those first seen on that chain, and rejects chain ID 0", async () => {
    const work = async () => "done";
    expect([await run(work), await run(work)]).to.deep.equal(["done", "done"]);
    for (const name of Object.keys(CONTRACTS)) {
      told.contracts = { ...CONTRACTS, [name]: THIEF };
      expect(await run(work), name).to.be.instanceOf(CommandError);
    }
    told.chainId = 0;
    expect(await run(work)).to.be.instanceOf(CommandError);
    told.chainId = 97;
    expect(await run(work)).to.equal("done");
  });
});
