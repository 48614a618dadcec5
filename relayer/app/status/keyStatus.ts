import { describeError } from "../../../runtime/errors";
import { documentLink } from "../../../runtime/hints";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import type { RelayerConfig } from "../../config/config";
import type { ChainAccess } from "../chainAccess";
import { readKeyRotation } from "../keyRotation";

const seeAlert = (): string => `see RemoteSignerDown in ${documentLink("ops/prometheus/alerts.yml")}`;

/** The parts of a status report that describing the keys reads and extends. */
interface Report {
  readonly config: RelayerConfig;
  readonly accounts: { readonly signer: string | undefined; readonly nextSigner?: string | undefined };
  readonly access: ReadonlyMap<bigint, ChainAccess>;
  readonly signal: AbortSignal;
  readonly lines: string[];
  readonly needs: string[];
}

/** Reports whether each remote signer responds, and how far a key rotation has progressed. */
export async function describeKeys({ config, accounts, access, signal, lines, needs }: Report): Promise<void> {
  const { signer, nextSigner } = accounts;
  const used = [
    ...(signer === undefined ? [] : (["signer", "nextSigner"] as const)),
    ...(config.send ? (["sender"] as const) : []),
  ];
  for (const name of used) {
    const source = config[name];
    if (source === undefined || !("rpc" in source)) continue;
    try {
      const key = new RemoteKey(source);
      await key.requireListed(signal);
      lines.push(`${name}: remote key ${key.address} at ${key.location}`);
    } catch (error) {
      needs.push(`${name}: ${describeError(error)} (${seeAlert()})`);
    }
  }
  if (signer === undefined) return;
  try {
    const rotation = await readKeyRotation([...access.values()], { signer, nextSigner }, signal);
    if (rotation === undefined) return;
    const isWaiting = rotation.stage === "misconfigured" || rotation.stage === "unregistered";
    (isWaiting ? needs : lines).push(`key rotation: ${rotation.summary}`);
  } catch (error) {
    if (nextSigner !== undefined) lines.push(`key rotation: unknown (${describeError(error)}), so keep both keys`);
  }
}
