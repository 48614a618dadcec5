import { isHexString } from "ethers";
import type { EasAttestationPage } from "../../../protocol/apps/eas/easApi";
import { attestedIn } from "../../../protocol/apps/eas/eas";
import {
  ATTESTATION_LIMITS,
  encodeAttest,
  faultOf,
  type AttestationContent,
  type AttestationKind,
  type EasAttestation,
} from "../../../protocol/apps/eas/attestations";
import { commandFetch } from "../../../runtime/http/fetchFor";
import { EasReader } from "../../../sdk/eas/easReader";
import { ask } from "../../../sdk/site/server";
import { loadDeployed } from "../../openDeployment";
import { parseUrl } from "../../parseValues";
import type { Session } from "../../session";
import { missingApplication } from "../../missingApplication";
import { TaskError } from "../../taskError";
import { submit, submitFirst } from "../../transactions/submit";

const FAULTS: Readonly<Record<string, string>> = {
  lot: `--lot: the name must be 1 to ${ATTESTATION_LIMITS.lotBytes} bytes of visible characters.`,
  text: `--text: the text must be 1 to ${ATTESTATION_LIMITS.textBytes} bytes of visible characters.`,
};

/**
 * Creates a reader for the chain's Ethereum Attestation Service (EAS) attestations.
 * @param site URL of a site whose indexer is used to list attestations.
 */
export async function openEas(session: Session, site?: string): Promise<EasReader> {
  const { external, contracts } = await loadDeployed(session);
  if (!external?.EAS || !contracts.QSCFactory) throw missingApplication(session, "eas");
  const origin = site && new URL(parseUrl("site", site)).origin;
  return new EasReader({
    eas: external.EAS.address,
    factory: contracts.QSCFactory.address,
    now: Number(await session.time()),
    call: (to, data) => session.provider.call({ to, data }),
    list: origin
      ? (query) =>
          session.waitFor(
            `the site at ${origin}`,
            ask<EasAttestationPage>({ origin, fetcher: commandFetch }, `/api/attestations?${query}`),
          )
      : undefined,
  });
}

/**
 * Reads the attestation with the given UID, and throws if there is none. `key` is the name of the CLI parameter to show
 * in the error.
 */
export async function requireAttestation(reader: EasReader, key: string, uid: string): Promise<EasAttestation> {
  const attestation = isHexString(uid, 32) ? await reader.attestation(uid) : undefined;
  if (attestation === undefined) {
    throw new TaskError(`--${key} ${uid}: this chain has no well-formed attestation with this UID.`);
  }
  return attestation;
}

/** Registers the schema of a kind of attestation, unless the chain has it. */
export function register(session: Session, reader: EasReader, kind: AttestationKind): Promise<void> {
  const what = `Register the schema "${kind}" (needed only once per chain)`;
  return reader.register(kind, (call) => submitFirst(session, what, { ...call, isRepeatable: true }));
}

/** Creates an EAS attestation, registering its schema first if necessary, and returns its UID. */
export async function write(
  session: Session,
  reader: EasReader,
  what: string,
  content: AttestationContent,
): Promise<string> {
  const { eas, now } = reader.source;
  const fault = faultOf(content);
  if ((content.expires ?? Infinity) <= now) throw new TaskError("--until: the time must be in the future.");
  if (fault !== undefined) throw new TaskError(FAULTS[fault] ?? "Times must be between the years 1970 and 9999.");
  await register(session, reader, content.kind);
  const { logs, from } = await submit(session, what, { to: eas, data: encodeAttest(content) });
  const uid = attestedIn(logs, eas, from);
  if (uid === undefined) {
    await session.record.discard();
    throw new TaskError(`The contract at ${eas} did not create an attestation. Check the deployment's EAS setting.`);
  }
  session.say(`  attestation UID: ${uid}`);
  return uid;
}
