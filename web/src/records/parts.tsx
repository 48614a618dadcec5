import { isInForce, type RecordKind, type WrittenRecord } from "../../../protocol/records/records";
import { Address } from "../explorer/parts";
import { t } from "../ui/language";
import { Badge } from "../ui/parts";
import { momentText } from "../ui/text";
import type { Marks } from "./records";

export const KINDS: Readonly<Record<RecordKind, string>> = {
  trace: t("Trace of a lot"),
  notice: t("Public notice"),
  credit: t("Credit record"),
  identity: t("Identity check"),
  consent: t("Consent"),
};

export const Writer = ({ writer, isCertified }: { readonly writer: string; readonly isCertified: boolean }) => (
  <>
    <Address id={writer} />{" "}
    <Badge word={isCertified ? "active" : "unknown"} text={isCertified ? t("certified writer") : t("no certificate")} />
  </>
);

/** Marks a record that is no longer in force. */
export const Ended = ({ record, now }: { readonly record: WrittenRecord; readonly now: number }) =>
  !isInForce(record, now) && (
    <Badge word="failed" text={record.revoked ? t("revoked by its writer") : t("no longer valid")} />
  );

export const RecordLink = ({ record: { uid, kind, lot, text } }: { readonly record: WrittenRecord }) => (
  <a href={`/records/${uid}`}>
    <bdi>{lot === undefined ? (text ?? KINDS[kind]) : `${lot}: ${text}`}</bdi>
  </a>
);

/** Says who has written a record, and when. */
export const Byline = ({ record, marks }: { readonly record: WrittenRecord; readonly marks: Marks }) => (
  <div class="byline">
    <Writer writer={record.writer} isCertified={marks.certified.includes(record.writer)} />{" "}
    <span class="muted ago">{momentText(record.time)}</span> <Ended record={record} now={marks.now} />
  </div>
);

export const Caution = () => (
  <p class="muted">
    {t(
      "A record proves who wrote it and when, not that it is true. Anybody can write one, under any lot’s name: look at the writer. A certified writer is one whom this network now permits to issue tokens.",
    )}
  </p>
);
