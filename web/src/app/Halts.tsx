import { useErrorBoundary } from "preact/hooks";
import type { Condition } from "../../../protocol/api/indexerApi";
import { t } from "../ui/language";
import { momentText } from "../ui/text";
import { useApi } from "../chain/queries";

/**
 * A banner shown on every page while part of the system is halted. It has its own error boundary, so a malformed
 * indexer response cannot break the page.
 */
export function Halts() {
  const [error] = useErrorBoundary() as [unknown, unknown];
  if (error === undefined) return <FirstHalt />;
  return (
    <aside class="halt" aria-label={t("Indexer")}>
      {t("The indexer is sending invalid data, so outage alerts are unavailable. Tell the site operator.")}
    </aside>
  );
}

function FirstHalt() {
  const { value = [], at = 0, failure } = useApi<Condition[]>("/operations");
  const [first, ...more] = value.filter(({ level }) => level === "halted");
  if (first === undefined) return null;
  return (
    <aside class="halt" aria-label={t("Halted")}>
      <strong>{t("{what}.", { what: t(first.template ?? first.what, first.values) })}</strong> {t(first.meaning)}{" "}
      {first.since !== undefined && t("Since {time}.", { time: momentText(first.since) })}{" "}
      {failure !== undefined && t("Last checked {time}.", { time: momentText(at) })}{" "}
      <a href="/explorer/operations">{more.length > 0 ? t("{count} more", { count: more.length }) : t("Details")}</a>
    </aside>
  );
}
