import type { QSCFactoryAbi } from "../../../../protocol/abi/qscFactory";
import { EAS, type EASAbi } from "../../../../protocol/abi/eas";
import { SCHEMAS, kindOf, needsConsent } from "../../../../protocol/apps/eas/attestations";
import type { LogFilter } from "../../../../sdk/chain/logs/logFilter";
import type { Handlers, OccurrenceOf } from "../../handlers/handler";

/**
 * Log filter that selects only the EAS schemas of this project. Most logs of a public attestation service belong to
 * other applications.
 */
export const EAS_TOPICS: LogFilter["topics"] = [
  [EAS.getEvent("Attested").topicHash, EAS.getEvent("Revoked").topicHash],
  null,
  null,
  Object.values(SCHEMAS).map(({ uid }) => uid),
];

/**
 * Indexes an event only under its attester and its UID. If the kind of attestation needs consent, it also removes the
 * recipient, who may not have consented.
 */
function underWriter({ args, subjects, text }: OccurrenceOf<EASAbi, "Attested" | "Revoked">): void {
  subjects.splice(0, subjects.length, text("attester"), `attestation:${text("uid")}`);
  if (needsConsent(kindOf(text("schemaUID")))) Reflect.deleteProperty(args, "recipient" satisfies keyof typeof args);
}

/** Event handlers for EAS. The logs do not include an attestation's content, so `attestations.ts` fetches it later. */
export const EAS_HANDLERS: Handlers<EASAbi> = {
  Attested(event) {
    underWriter(event);
    const text = "insert into indexer_attestations (uid, key, revoked, tries, due) values (?, ?, 0, 0, ?)";
    event.changes.run(text, event.text("uid"), event.key, 1_000 * event.now);
  },
  Revoked(event) {
    underWriter(event);
    event.changes.run("update indexer_attestations set revoked = ? where uid = ?", event.time, event.text("uid"));
  },
};

/**
 * Event handlers for `QSCFactory`. They track issuer certificates, which determine whether an attester is shown as
 * certified.
 */
export const CERTIFICATE_HANDLERS: Handlers<QSCFactoryAbi> = {
  IssuerCertified: ({ changes, text, number }) =>
    changes.run(
      "insert into indexer_certificates values (?, ?) on conflict (issuer) do update set expires_at = excluded.expires_at",
      text("issuer"),
      Math.min(number("validUntil"), Number.MAX_SAFE_INTEGER),
    ),
  IssuerRevoked: ({ changes, text }) =>
    changes.run("delete from indexer_certificates where issuer = ?", text("issuer")),
};
