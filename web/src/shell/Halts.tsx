import { useErrorBoundary } from "preact/hooks";
import type { Condition } from "../../../protocol/api/indexApi";
import { useApi } from "./useApi";

const POLL_MS = 10_000;

/** Formats Unix seconds as date and time. */
export const momentOf = (time: number): string =>
  new Date(1_000 * time).toLocaleString("en-GB", { dateStyle: "medium", timeStyle: "medium" });

/** The line above every page while something is halted. No answer of the index can break the page below it. */
export function Halts() {
  const [error] = useErrorBoundary() as [unknown, unknown];
  if (error === undefined) return <FirstHalt />;
  return (
    <aside class="halt" aria-label="Index">
      This site’s index gives unreadable answers, so a halt would not be shown here. Tell the site’s operator.
    </aside>
  );
}

function FirstHalt() {
  const { value = [], at = 0, failure } = useApi<Condition[]>("/operations", POLL_MS);
  const [first, ...more] = value.filter(({ level }) => level === "halted");
  if (first === undefined) return null;
  return (
    <aside class="halt" aria-label="Halted">
      <strong>
        {first.what}
        {first.since !== undefined && ` since ${momentOf(first.since)}`}.
      </strong>{" "}
      {first.meaning} {failure !== undefined && `Last known at ${momentOf(at)}. `}
      <a href="/explorer/operations">{more.length > 0 ? `${more.length} more` : "Details"}</a>
    </aside>
  );
}
