import { Wallet, ZeroAddress, id } from "ethers";
import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import type { UnsignedTransaction } from "../../../runtime/ports";
import type { RemoteKey } from "../../../runtime/signers/remoteKey";
import { EMPTY_BLOB } from "../../../runtime/txManager/sidecar";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { KeySigner } from "../../../runtime/config/keystore";
import { encodeSigned, signingHash } from "../../../runtime/txManager/envelope";
import { headerAt } from "../../support/store/storeSamples";

export const WALLET = new Wallet(id("a key in a remote signer"));
export const TARGET = { chainId: 31_337n, gateway: "0x00000000000000000000000000000000000000a1" };
/** Its numbers are too large for a JSON number. */
export const HEADER = headerAt(2n ** 63n + 1n, 2n ** 53n + 1n, id("acc"));
export const ROTATION = { epoch: 2n, validUntil: 2_000_000_000n, signers: [ZeroAddress, WALLET.address] };

export const transactionOf = (type: UnsignedTransaction["type"]): UnsignedTransaction => ({
  type,
  chainId: TARGET.chainId,
  nonce: 7n,
  gasLimit: 100_000n,
  to: TARGET.gateway,
  value: 5n,
  data: "0x12345678",
  maxFeePerGas: 3_000_000_000n,
  maxPriorityFeePerGas: 1_000_000_000n,
  maxFeePerBlobGas: 16n,
  blobVersionedHashes: [versionedHash(EMPTY_BLOB.commitment)],
});

/** Signs one of each kind of statement and transaction, with a remote key or locally. */
export async function signSamples(
  key: RemoteKey | Wallet,
  { hasRotation } = { hasRotation: true },
): Promise<Readonly<Record<string, unknown>>> {
  const { signal } = new AbortController();
  const statements = key instanceof Wallet ? new KeySigner(key.privateKey) : key;
  const signTransaction = (transaction: UnsignedTransaction) =>
    key instanceof Wallet
      ? encodeSigned(transaction, key.signingKey.sign(signingHash(transaction)))
      : key.requestTransaction(transaction, signal);
  const rollup = { chainId: TARGET.chainId, rollup: TARGET.gateway };
  const layer2 = await walletSigner(key, rollup);
  const owner = new Uint8Array(20).fill(1);
  const account = { holder: 3, owner, nonce: 4n };
  return {
    header: await statements.signHeader(HEADER, TARGET),
    rotation: hasRotation && (await statements.signRotation(ROTATION, TARGET)),
    certificate: await statements.signCertificate({ batchHash: id("batch"), number: 5n, epoch: 2n }, rollup),
    transferToNew: await layer2.sign({ kind: "TransferToNew", from: 1, to: owner, amount: 1n }, { asset: 0 }, account),
    transfer: await layer2.sign(
      { kind: "Transfer", from: 1, to: 2, amount: 1n },
      { receiver: owner, asset: 0 },
      account,
    ),
    legacy: await signTransaction(transactionOf(0)),
    dynamicFee: await signTransaction(transactionOf(2)),
    blob: await signTransaction(transactionOf(3)),
  };
}
