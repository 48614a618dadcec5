import { isHexString } from "ethers";
import type { RecordPage } from "../../protocol/api/recordsApi";
import { attestedIn } from "../../protocol/records/eas";
import {
  RECORD_LIMITS,
  encodeAttest,
  faultOf,
  type RecordContent,
  type RecordKind,
  type WrittenRecord,
} from "../../protocol/records/records";
import { RecordReader } from "../../sdk/records/recordReader";
import { ask } from "../../sdk/site/server";
import { loadDeployed } from "../openDeployment";
import { parseUrl } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import { submit } from "../transactions/submit";

const FAULTS: Readonly<Record<string, string>> = {
  lot: `--lot: give 1 to ${RECORD_LIMITS.lotBytes} bytes of visible characters`,
  text: `--text: give 1 to ${RECORD_LIMITS.textBytes} bytes of visible characters`,
};

/** Opens the records of a chain. @param site URL of a site, whose index lists them. */
export async function openRecords(session: Session, site?: string): Promise<RecordReader> {
  const { external, contracts } = await loadDeployed(session);
  if (!external?.EAS || !contracts.QSCFactory)
    throw new TaskError(`${session.network} has no records: the home chain's deployment needs the value EAS`);
  const origin = site && new URL(parseUrl("site", site)).origin;
  return new RecordReader({
    ...{ eas: external.EAS.address, factory: contracts.QSCFactory.address, now: Number(await session.time()) },
    call: (to, data) => session.provider.call({ to, data }),
    list: origin ? (query) => ask<RecordPage>({ origin, fetcher: fetch }, `/api/records?${query}`) : undefined,
  });
}

/** Reads the record whose id the parameter `key` gives. */
export async function recordAt(reader: RecordReader, key: string, uid: string): Promise<WrittenRecord> {
  const record = isHexString(uid, 32) ? await reader.record(uid) : undefined;
  if (record === undefined) throw new TaskError(`--${key} ${uid}: this chain has no well-formed record with this id`);
  return record;
}

export const register = (session: Session, reader: RecordReader, kind: RecordKind): Promise<void> =>
  reader.register(kind, (call) => submit(session, `Register the schema "${kind}", once for everybody`, call));

/** Writes a record, and returns its id. */
export async function write(
  session: Session,
  reader: RecordReader,
  what: string,
  content: RecordContent,
): Promise<string> {
  const [{ eas, now }, fault] = [reader.source, faultOf(content)];
  if ((content.expires ?? Infinity) <= now) throw new TaskError("--until: give a time in the future");
  if (fault !== undefined) throw new TaskError(FAULTS[fault] ?? "give a time between the years 1970 and 9999");
  await register(session, reader, content.kind);
  const { logs, from } = await submit(session, what, { to: eas, data: encodeAttest(content) });
  const uid = attestedIn(logs, eas, from);
  if (uid === undefined) throw new TaskError(`${eas} has written no attestation: check the deployment's value EAS`);
  session.say(`  its id is ${uid}`);
  return uid;
}
