import { describeError } from "../../../runtime/errors";
import type { RelayerConfig } from "../../config/config";
import type { ChainAccess } from "../chainAccess";
import { listedFinding } from "../doctor/remoteKeyFindings";
import { readKeyRotation } from "../keyRotation";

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
  const checks = used.flatMap((name) => {
    const source = config[name];
    return source !== undefined && "rpc" in source ? [listedFinding(name, source, signal)] : [];
  });
  for (const { subject, ok, detail, remedy } of await Promise.all(checks)) {
    if (ok) lines.push(`${subject}: remote key ${detail}`);
    else needs.push(`${subject}: ${detail} ${remedy}`);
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
