import { expect } from "chai";
import { Transaction, Wallet, hexlify, id } from "ethers";
import { SimpleTxManager, type TxManagerOptions } from "../../../runtime/txManager/simpleTxManager";
import { EMPTY_BLOB, withSidecar } from "../../../runtime/txManager/sidecar";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import { RelayerError } from "../../../runtime/errors";
import type { SidecarBlob, TransactionCall } from "../../../runtime/ports";
import { FaultyEndpoint } from "../../support/endpoints/faultyEndpoint";
import type { TransactionStore } from "../../../runtime/txManager/transactionStore";
import { QUICK, emptyStore } from "./txManagerRig";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";
import { powersSidecar } from "../../support/layer2/kzgVectors";

const CHAIN_ID = 31_502;
const TARGET = "0x000000000000000000000000000000000000c0de";
const GWEI = 10n ** 9n;
const GIVE_UP_MS = 60_000;

// Hardhat's node does not accept blob transactions. The tests that send one are in test/e2e/anvil.
describe("SimpleTxManager: blob transactions", () => {
  let node: InProcessNode;
  let endpoint: FaultyEndpoint;
  let written: SidecarBlob;
  let wallet: Wallet;
  let store: TransactionStore;
  let signal: AbortSignal;
  let accounts = 0;

  before(async () => {
    node = await startInProcessNode({ chainId: CHAIN_ID });
    endpoint = await FaultyEndpoint.before(node.client);
    written = powersSidecar();
  });

  after(async () => {
    await endpoint.stop();
    await node.stop();
  });

  beforeEach(async () => {
    wallet = new Wallet(id(`blob sender ${accounts++}`));
    await node.rpc("hardhat_setBalance", [wallet.address, "0x8ac7230489e80000"]);
    endpoint.set();
    store = await emptyStore();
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
      timeoutMs: GIVE_UP_MS,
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

  const stored = () => store.find({ chainId: BigInt(CHAIN_ID), sender: wallet.address, key: "a" });

  it("encodes a transaction with its blobs, commitments and proofs in a form that ethers parses", async () => {
    const hashes = [written, EMPTY_BLOB].map(({ commitment }) => versionedHash(commitment));
    const prices = { maxFeePerGas: 9n, maxPriorityFeePerGas: 8n, maxFeePerBlobGas: 7n };
    const call = { type: 3, chainId: CHAIN_ID, nonce: 3, to: TARGET, gasLimit: 50_000n, ...prices };
    const raw = await wallet.signTransaction(Transaction.from({ ...call, blobVersionedHashes: hashes }));
    const read = Transaction.from(withSidecar(raw, [written, EMPTY_BLOB]));
    expect(read.hash).to.equal(Transaction.from(raw).hash);
    expect(read.blobVersionedHashes).to.deep.equal(hashes);
    expect(read.blobs).to.deep.equal(
      [written, EMPTY_BLOB].map(({ blob, commitment, proof }) => ({
        data: hexlify(blob),
        commitment: hexlify(commitment),
        proof: hexlify(proof),
      })),
    );
  });

  it("throws BLOB_FEE_TOO_HIGH, and stores nothing, if the blob gas price exceeds the cap", async () => {
    const fees = { maxGasPrice: 100n * GWEI, maxBlobGasPrice: 3n };
    const error = await txManager({ fees })
      .submit(request("a"), signal)
      .catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError);
    expect(error).to.deep.include({ code: "BLOB_FEE_TOO_HIGH", retriable: true, context: { price: 1n, cap: 0n } });
    expect(await stored()).to.equal(undefined);
  });

  it("throws BLOBS_NOT_TAKEN, and stores nothing, on a chain that does not support blobs", async () => {
    endpoint.set({ kind: "noBlobs" });
    const one = txManager();
    const error = await one.submit(request("a"), signal).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError);
    expect(error).to.include({ code: "BLOBS_NOT_TAKEN", retriable: false, alert: true });
    expect((await one.prices(signal)).blobGas).to.equal(undefined);
    expect(await stored()).to.equal(undefined);
  });
});
