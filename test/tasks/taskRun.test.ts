import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, keccak256, randomBytes, type Wallet } from "ethers";
import hre, { ethers } from "hardhat";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { arrival } from "../../tasks/layer2/queue";
import { openSession, withExplainedErrors, type Session } from "../../tasks/session";
import { submit, submitUnlessReverting } from "../../tasks/transactions/submit";
import { trackRun } from "../../tasks/taskRun";
import {
  losing,
  refusing,
  startUnreliableEndpoint,
  type UnreliableEndpoint,
} from "../support/endpoints/unreliableEndpoint";
import { GAS_BURNING_CODE } from "../support/frontRun";
import { afresh, errorMessageOf, run, running } from "./support";

const RAW = "eth_sendRawTransaction";

describe("a task with an unreliable RPC endpoint", () => {
  let endpoint: UnreliableEndpoint;
  let wallet: Wallet;
  let to: string;

  before(async () => {
    endpoint = await startUnreliableEndpoint();
  });
  beforeEach(async () => {
    endpoint.reset();
    wallet = await endpoint.newWallet();
    to = hexlify(randomBytes(20));
  });
  after(() => endpoint.stop());

  /** Runs `action` as the body of a task that reads from the endpoint, and sends with `wallet`. */
  function runTask<Result>(action: (session: Session) => Promise<Result>, nonce?: number): Promise<Result> {
    const own = { ...ethers, provider: endpoint.provider, getSigners: async () => [wallet] };
    const environment = Object.assign(Object.create(hre) as HardhatRuntimeEnvironment, { ethers: own });
    return trackRun(environment, { line: "pay", identity: "pay" }, async () =>
      action(await openSession(environment, { quiet: true, ...(nonce !== undefined && { nonce }) })),
    );
  }
  const pay = (session: Session) => submit(session, "Pay", { to, data: "0x", value: 5n });
  const paid = () => ethers.provider.getBalance(to);

  it("succeeds and pays once if the broadcast, a request for the receipt and a later read all fail", async () => {
    endpoint.inject(RAW, refusing("txpool is full"));
    endpoint.inject(RAW, losing("already known"));
    endpoint.inject("eth_getTransactionReceipt", refusing("transaction indexing is in progress"));
    const balance = await runTask(async (session) => {
      await pay(session);
      endpoint.inject("eth_getBalance", refusing("header not found"), 2);
      return session.provider.getBalance(to);
    });
    expect(balance).to.equal(5n);
  });

  it("does not reuse a nonce if a lagging node has not seen its first transaction", async () => {
    endpoint.inject("eth_getTransactionCount", async () => "0x0", Infinity);
    await runTask((session) => pay(session).then(() => pay(session)));
    expect(await paid()).to.equal(10n);
  });

  it("does not reuse the nonce of a reverted transaction that a lagging node has not seen", async () => {
    const hostile = hexlify(randomBytes(20));
    endpoint.inject("eth_getTransactionCount", async () => "0x0", Infinity);
    endpoint.inject(RAW, async (pass, [raw]) => {
      await setCode(hostile, GAS_BURNING_CODE);
      // Hardhat mines a failing transaction and reports an error, where a live node returns the hash.
      return pass().catch(() => keccak256(raw as string));
    });
    await runTask(async (session) => {
      const result = await submitUnlessReverting(session, "Pay", { to: hostile, data: "0x", value: 5n });
      expect(result).to.have.property("revert").that.contains("It paid only for gas");
      await pay(session);
    });
    expect(await paid()).to.equal(5n);
  });

  it("names the payment if the connection is lost after it, and does not repeat it in the next run", async () => {
    let hash = "none";
    const lost = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
    const failing = runTask(async (session) => {
      ({ hash } = await pay(session));
      await withExplainedErrors(session, () => Promise.reject(lost));
    });
    expect(await errorMessageOf(failing)).to.contain(hash);
    expect((await runTask(pay)).hash).to.equal(hash);
    expect(await paid()).to.equal(5n);
  });

  for (const nonce of [undefined, 1]) {
    it(`finishes a second payment whose outcome was unknown, with --nonce ${nonce ?? "omitted"}`, async () => {
      let hash = "none";
      const payTwice = async (session: Session): Promise<void> => {
        ({ hash } = await pay(session));
        await pay(session);
      };
      endpoint.inject(RAW, (pass) => pass());
      endpoint.inject(RAW, refusing("internal error"));
      expect(await errorMessageOf(runTask(payTwice)))
        .to.contain(hash)
        .and.to.contain("with nonce 1");
      await runTask(payTwice, nonce);
      await errorMessageOf(runTask(pay, 1));
      expect(await paid()).to.equal(10n);
    });
  }

  it("pays once if the endpoint claims that the funds are insufficient, but broadcasts the transaction later", async () => {
    let broadcast = (): Promise<unknown> => Promise.resolve();
    endpoint.inject(RAW, (pass) => {
      broadcast = pass;
      return Promise.reject(new Error("insufficient funds for gas * price + value"));
    });
    expect(await errorMessageOf(runTask(pay))).to.contain("Fund the account");
    await broadcast();
    await runTask(pay);
    expect(await paid()).to.equal(5n);
  });

  it("keeps waiting for a paid L1 queue entry if a request to the sequencer fails", async () => {
    let requests = 0;
    const sequencer = {
      async info() {
        requests += 1;
        if (requests === 1) throw new Error("502 Bad Gateway");
        return { pending: { queue: 8n } };
      },
    };
    expect(await runTask((session) => arrival(session, sequencer, 7n, 60))).to.equal(true);
  });

  it("says to continue with --session if game:play fails after it has paid the wager", async () => {
    const { file } = await afresh(running);
    const game = { contract: "TicTacToe", callGas: "200000", noCompile: true };
    const { gameId } = await run<{ gameId: bigint }>(file, "game:register", game);
    const playing = run(file, "game:play", { game: String(gameId), stake: "0.01", move: "no move" });
    expect(await errorMessageOf(playing)).to.match(/--session \d+ instead of --game/);
  });
});
