import { EAS } from "../../../../protocol/abi/eas";
import { type RawAttestation } from "../../../../protocol/apps/eas/eas";
import {
  ATTESTATION_LIMITS,
  follows,
  decodeAttestation,
  type EasAttestation,
} from "../../../../protocol/apps/eas/attestations";
import type { Log } from "../../../../runtime/log/log";
import type { Clock } from "../../../../runtime/ports";
import { backoffMs } from "../../../../sdk/backoff";
import type { IndexerStore } from "../../indexerStore";
import type { ChainSource } from "../../chainSource";

const AT_ONCE = 16;
/** The delay before a failed call is repeated. */
const BACKOFF = { firstMs: 1_000, maxMs: 3_600_000 } as const;

/**
 * Fetches the content of new EAS attestations, and returns true if more are waiting.
 *
 * This runs in its own loop, and an attestation that cannot be read is retried after the others. The reason is that
 * anyone can create many attestations, or one that is too large for an RPC endpoint.
 */
export async function readAttestations(
  home: ChainSource,
  { store, clock, log }: { readonly store: IndexerStore; readonly clock: Pick<Clock, "now">; readonly log: Log },
  signal: AbortSignal,
): Promise<boolean> {
  const eas = home.config.external.EAS?.address;
  const waiting = await store.query<{ readonly uid: string; readonly tries: unknown }>(
    `select uid, tries from indexer_attestations where body is null and due <= ? order by due, key limit ${AT_ONCE}`,
    [clock.now()],
  );
  if (eas === undefined || waiting.length === 0) return false;
  const view = home.views(EAS, eas, await home.reader.finalized(signal), signal);
  const responses = await Promise.allSettled(waiting.map(({ uid }) => view("getAttestation", uid)));
  signal.throwIfAborted();
  await store.write(async (inner) => {
    for (const [at, { uid, tries }] of waiting.entries()) {
      const response = responses[at];
      // An RPC endpoint that lags behind the indexed blocks returns an all-zero attestation.
      if (response?.status === "fulfilled" && response.value.uid === uid && (await settle(inner, response.value))) {
        continue;
      }
      const due = clock.now() + backoffMs(Number(tries), BACKOFF);
      await inner.query("update indexer_attestations set tries = tries + 1, due = ? where uid = ?", [due, uid]);
    }
  });
  const failure = responses.find((response) => response.status === "rejected");
  if (failure !== undefined) log.warn({ error: failure.reason }, "failed to read attestation");
  return waiting.length === AT_ONCE;
}

/**
 * Stores the content of a valid attestation, or deletes an invalid one. Returns false, and changes nothing, if the
 * attestation refers to another one whose content has not been fetched yet.
 */
async function settle(store: IndexerStore, raw: RawAttestation): Promise<boolean> {
  const [earlier] = await store.query<{
    readonly body: string | null;
    readonly origin: string;
    readonly depth: unknown;
  }>("select body, origin, depth from indexer_attestations where uid = ?", [raw.refUID]);
  if (earlier?.body === null) return false;
  const attestation = decodeAttestation(raw);
  const depth = Number(earlier?.depth ?? 0) + 1;
  const before = earlier && (JSON.parse(earlier.body) as EasAttestation);
  if (
    !attestation ||
    depth > ATTESTATION_LIMITS.stepsInLine ||
    (attestation.refersTo && !(before && follows(attestation, before)))
  ) {
    await store.query("delete from indexer_attestations where uid = ?", [raw.uid]);
    return true;
  }
  const { uid, kind, writer, subject = "", refersTo = "", lot = "", document = "" } = attestation;
  const origin = kind === "trace" ? (earlier?.origin ?? writer) : undefined;
  const columns = {
    kind,
    writer,
    subject,
    refers_to: refersTo,
    lot,
    document,
    depth,
    origin: origin ?? "",

    expires_at: attestation.expires ?? ATTESTATION_LIMITS.lastTime,
    body: JSON.stringify({ ...attestation, origin, revoked: undefined }),
  };
  const assignments = Object.keys(columns).map((column) => `${column} = ?`);
  await store.query(`update indexer_attestations set ${assignments.join()} where uid = ?`, [
    ...Object.values(columns),
    uid,
  ]);
  return true;
}
