import { expect } from "chai";
import { Wallet, hexlify, id } from "ethers";
import { SimpleTxManager, type TxManagerOptions } from "../../../../../runtime/txManager/simpleTxManager";
import type { TxManagerEvent } from "../../../../../runtime/txManager/txManagerEvents";
import { EMPTY_BLOB } from "../../../../../runtime/txManager/sidecar";
import { versionedHash } from "../../../../../protocol/layer2/batches/versionedHash";
import type { SidecarBlob, TransactionCall } from "../../../../../runtime/ports";
import { startAnvil, type LocalNode } from "../../../../../devnet/nodes/nodes";
import { FaultyEndpoint } from "../../../../support/endpoints/faultyEndpoint";
import type { TransactionStore } from "../../../../../runtime/txManager/transactionStore";
import { QUICK, emptyStore, executedOn } from "../../../../runtime/txManager/txManagerRig";
import { LONG_WAIT, until } from "../../../../support/until";
import { powersSidecar } from "../../../../support/layer2/kzgVectors";

const CHAIN_ID = 31_502;
const TARGET = "0x000000000000000000000000000000000000c0de";
const GWEI = 10n ** 9n;
/** anvil loads its trusted setup for the first blob, which took 15 seconds on a busy machine. */
const GIVE_UP_MS = 60_000;

describe("SimpleTxManager: blob transactions", function () {
  this.timeout(120_000);
  let node: LocalNode;
  let endpoint: FaultyEndpoint;
  let written: SidecarBlob;
  let wallet: Wallet;
  let store: TransactionStore;
  let events: TxManagerEvent[];
  let signal: AbortSignal;
  let accounts = 0;

  before(async () => {
    node = await startAnvil({ chainId: CHAIN_ID });
    endpoint = await FaultyEndpoint.before(node.url);
    written = powersSidecar();
  });

  after(async () => {
    await endpoint.stop();
    await node.stop();
  });

  beforeEach(async () => {
    wallet = new Wallet(id(`blob sender ${accounts++}`));
    await node.rpc("anvil_setBalance", [wallet.address, "0x8ac7230489e80000"]);
    await node.rpc("evm_setAutomine", [true]);
    endpoint.set();
    store = await emptyStore();
    events = [];
    signal = AbortSignal.timeout(GIVE_UP_MS);
  });

  function txManager(options: Partial<TxManagerOptions> = {}): SimpleTxManager {
    return new SimpleTxManager({
      chainId: BigInt(CHAIN_ID),
      endpoints: [endpoint.url],
      signer: wallet,
      store,
      fees: { maxGasPrice: 100n * GWEI, maxBlobGasPrice: GWEI },
      ...QUICK,
      // anvil can take seconds to mine blobs, which must not cause a replacement unless a test asks for one.
      stuckMs: GIVE_UP_MS,
      displacedMs: GIVE_UP_MS,
      timeoutMs: GIVE_UP_MS,
      observe: (event) => events.push(event),
      ...options,
    });
  }

  const request = (key: string): TransactionCall => ({
    key,
    to: TARGET,
    data: id(key),
    gasLimit: 100_000n,
    blobs: [written],
  });

  const carriedBy = (hash: string): Promise<readonly string[] | null> =>
    node.rpc("anvil_getBlobsByTransactionHash", [hash]);

  const stored = () => store.find({ chainId: BigInt(CHAIN_ID), sender: wallet.address, key: "a" });
  const executed = () => executedOn(node, wallet);

  it("gets a transaction mined with its blobs, and then deletes the blobs from the store", async () => {
    const outcome = await txManager().submit(request("a"), signal);
    expect(outcome.succeeded).to.equal(true);
    const [mined, ...others] = await executed();
    expect(others).to.be.empty;
    expect(mined).to.include({ hash: outcome.hash, to: TARGET, type: "0x3" });
    expect(mined?.blobVersionedHashes).to.deep.equal([versionedHash(written.commitment)]);
    expect(await carriedBy(outcome.hash)).to.deep.equal([hexlify(written.blob)]);
    const row = await stored();
    expect(row?.blobs).to.equal(undefined);
    // Its stored form has a few hundred bytes.
    expect(row?.attempts[0]?.raw.length).to.be.below(1_000);
  });

  it("resends the transaction with its blobs after a crash between signing and broadcasting", async () => {
    endpoint.set({ kind: "swallowTransactions" });
    const dying = new AbortController();
    const first = txManager().submit(request("a"), dying.signal);
    await until("the transaction is sent", () => events.some(({ kind }) => kind === "sent"), LONG_WAIT);
    dying.abort(new Error("crashed"));
    await first.catch(() => undefined);
    expect(await executed()).to.be.empty;
    endpoint.set();

    await txManager().recover(signal);
    const [mined, ...others] = await executed();
    expect(others).to.be.empty;
    expect(await carriedBy(mined!.hash)).to.deep.equal([hexlify(written.blob)]);
    const again = await txManager().submit(request("a"), signal);
    expect(again.hash).to.equal(mined!.hash);
  });

  it("doubles all fees to replace a stuck transaction, and finally cancels it with a no-op that has an empty blob", async () => {
    await node.rpc("evm_setAutomine", [false]);
    const given = txManager({ maxBumps: 1, stuckMs: QUICK.stuckMs })
      .submit(request("a"), signal)
      .catch((error: unknown) => error);
    await until("the transaction is given up", () => events.some(({ kind }) => kind === "given_up"), LONG_WAIT);
    await until(
      "the node's pool has the no-op replacement",
      async () => {
        const attempts = (await stored())?.attempts ?? [];
        const pooled = await node.rpc<object | null>("eth_getTransactionByHash", [attempts.at(-1)?.hash]);
        return pooled !== null && attempts.at(-1)?.kind === "noop";
      },
      LONG_WAIT,
    );
    await node.rpc("evm_mine");
    expect(await given).to.have.property("code", "TRANSACTION_ABANDONED");
    const row = await stored();
    const attempts = row?.attempts ?? [];
    for (const [at, { maxFeePerGas, maxPriorityFeePerGas, maxFeePerBlobGas = 0n }] of attempts.entries()) {
      const before = attempts[at - 1];
      if (before === undefined) continue;
      expect(maxFeePerGas >= 2n * before.maxFeePerGas).to.equal(true);
      expect(maxPriorityFeePerGas >= 2n * before.maxPriorityFeePerGas).to.equal(true);
      expect(maxFeePerBlobGas >= 2n * (before.maxFeePerBlobGas ?? 0n)).to.equal(true);
      expect(maxFeePerGas <= 100n * GWEI && maxFeePerBlobGas <= GWEI).to.equal(true);
    }
    const [noop, ...others] = await executed();
    expect(others).to.be.empty;
    expect(noop).to.include({ to: wallet.address.toLowerCase(), type: "0x3" });
    expect(noop?.blobVersionedHashes).to.deep.equal([versionedHash(EMPTY_BLOB.commitment)]);

    await node.rpc("evm_setAutomine", [true]);
    const outcome = await txManager().submit(request("a"), signal);
    expect(await carriedBy(outcome.hash)).to.deep.equal([hexlify(written.blob)]);
  });

  it('keeps retrying without canceling while the pool responds with "address already reserved"', async () => {
    const message = "address already reserved";
    endpoint.set({ kind: "error", method: "eth_sendRawTransaction", code: -32_000, message });
    // The rejections last longer than `stuckMs`. The clock then stops at the next broadcast, while anvil is mining.
    let stopsAt = Infinity;
    const clock = { ...QUICK.clock, monotonic: () => Math.min(QUICK.clock.monotonic(), stopsAt) };
    const observe = (event: TxManagerEvent): void => {
      events.push(event);
      if (event.kind !== "rejected" || events.filter(({ kind }) => kind === "rejected").length <= 4) return;
      endpoint.set();
      stopsAt = clock.monotonic() + QUICK.rebroadcastMs;
    };
    const outcome = await txManager({ clock, observe, stuckMs: QUICK.stuckMs }).submit(request("a"), signal);
    expect(outcome.succeeded).to.equal(true);
    expect(stopsAt, "the end of the rejections").to.be.finite;
    expect(events.map(({ kind }) => kind)).not.to.include("given_up");
  });
});
