import { versionedHash } from "../../../protocol/layer2/batches/versionedHash";
import type { RemoteKeySource } from "../../../runtime/config/keystore";
import { documentLink } from "../../../runtime/hints";
import type { UnsignedTransaction } from "../../../runtime/ports";
import { RemoteKey, type TypedDataUse } from "../../../runtime/signers/remoteKey";
import { EMPTY_BLOB } from "../../../runtime/txManager/sidecar";
import { failedFinding, type Finding } from "./finding";

const signerRemedy = (): string =>
  "Start the remote signer, and check its keys, rules and chain ID. " +
  `See ${documentLink("docs/guides/operate/remote-signers.md#troubleshooting")}.`;

/** A client certificate that expires within this time gets a warning. */
const RENEWAL_MS = 30 * 86_400_000;

/** Runs a check with a remote key. If it passes, it still warns about a client certificate that expires soon. */
async function keyFinding(
  subject: string,
  check: string,
  source: RemoteKeySource,
  run: (key: RemoteKey) => Promise<void>,
): Promise<Finding> {
  try {
    const key = new RemoteKey(source);
    await run(key);
    const passed = { subject, check, ok: true, detail: `${key.address} at ${key.location}` };
    const expiresAtMs = key.certificateExpiresAtMs;
    if (expiresAtMs === undefined || expiresAtMs > Date.now() + RENEWAL_MS) return passed;
    return {
      ...passed,
      isWarning: true,
      detail: `${passed.detail}, with a client certificate that is valid until ${new Date(expiresAtMs).toISOString()}`,
      remedy:
        "Renew the client certificate. See " +
        `${documentLink("docs/guides/operate/remote-signers.md#use-a-client-certificate")}.`,
    };
  } catch (error) {
    return failedFinding(subject, check, signerRemedy(), error);
  }
}

/** Checks that a remote signer responds and lists the configured key. It signs nothing. */
export function listedFinding(name: string, source: RemoteKeySource, signal: AbortSignal): Promise<Finding> {
  return keyFinding(name, "is listed by its remote signer", source, (key) => key.requireListed(signal));
}

/** Checks that a remote signer signs the typed data of a validator's signing key, or of a layer 2 account. */
export function typedDataFinding(
  name: string,
  source: RemoteKeySource,
  use: TypedDataUse,
  signal: AbortSignal,
): Promise<Finding> {
  return keyFinding(name, "signs typed data remotely", source, async (key) => {
    await key.requireListed(signal);
    await key.requireTypedData(use, signal);
  });
}

/**
 * Checks that a remote signer signs transactions for each chain with the configured key. The test transactions have a
 * gas limit of zero, so they can never be mined.
 * @param needs.hasBlobs Whether the key must also sign blob transactions, which older signers do not support.
 */
export function transactionFinding(
  name: string,
  source: RemoteKeySource,
  needs: { readonly chainIds: readonly bigint[]; readonly hasBlobs: boolean },
  signal: AbortSignal,
): Promise<Finding> {
  return keyFinding(name, "signs transactions remotely", source, async (key) => {
    await key.requireListed(signal);
    for (const chainId of needs.chainIds) {
      const test: UnsignedTransaction = {
        type: 2,
        chainId,
        nonce: 0n,
        gasLimit: 0n,
        to: key.address,
        value: 0n,
        data: "0x",
        maxFeePerGas: 1n,
        maxPriorityFeePerGas: 1n,
        maxFeePerBlobGas: 1n,
        blobVersionedHashes: [versionedHash(EMPTY_BLOB.commitment)],
      };
      await key.requestTransaction(test, signal);
      if (needs.hasBlobs) await key.requestTransaction({ ...test, type: 3 }, signal);
    }
  });
}
