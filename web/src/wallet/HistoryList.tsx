import { historyOf } from "./history";
import { momentText } from "../ui/text";
import type { Holder } from "../chain/transact";
import { ENTRY_STATES } from "../account/wallets/Unfinished";
import { useReading } from "../ui/useReading";

export function History({ holder }: { readonly holder: Holder }) {
  const { value: rows = [] } = useReading(() => historyOf(holder));
  return (
    <section aria-label="History">
      <h2>History</h2>
      <ul class="history">
        {rows.map(({ hash, label, state, seconds, place }) => (
          <li key={hash}>
            <span>
              <a href={`/explorer/transactions/${hash}`}>{label}</a>
              {state !== "done" && `: ${ENTRY_STATES[state]}`}
            </span>
            <span class="muted">
              {place}, {seconds === undefined ? "from this browser" : momentText(seconds)}
            </span>
          </li>
        ))}
      </ul>
      <a href={`/explorer/addresses/${holder.address}`}>The whole history</a>
    </section>
  );
}
