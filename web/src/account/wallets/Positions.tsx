import { calendarFile } from "../../ui/calendar";
import type { Position } from "../../chain/position";
import { dayText } from "../../ui/text";
import { transact, type Action, type Holder } from "../../chain/transact";
import { ActionForm } from "../../ui/useAction";
import { connected } from "./HolderFrame";

interface SendProps {
  readonly holder: Holder | undefined;
  readonly action: Action;
  readonly look?: "primary" | "plain";
}

/** The button of a transaction. */
export function Send({ holder, action, look = "primary" }: SendProps) {
  return (
    <ActionForm
      look={look}
      label={action.label}
      action={async () => (await transact(connected(holder), action)).label}
    />
  );
}

interface PositionsProps {
  readonly holder: Holder;
  readonly rows: readonly Position[];
  /** The chain's Unix seconds, for positions with a lock. */
  readonly now?: bigint;
}

/** Shows each position as a bar from its start to its end, with the next thing to do. */
export function Positions({ holder, rows, now = 0n }: PositionsProps) {
  if (rows.length === 0) return null;
  return (
    <ul class="positions">
      {rows.map(({ key, title, state, lock, action, option, link }) => (
        <li key={key}>
          <h3 key={title}>{link === undefined ? title : <a href={link}>{title}</a>}</h3>
          <p key={state}>{state}</p>
          {lock && (
            <div class="time-axis">
              <progress
                max={Number(lock.until - lock.from)}
                value={Number(now - lock.from)}
                aria-label={`Time passed: ${title}`}
              />
              <span>{dayText(lock.from)}</span>
              <span>{dayText(lock.until)}</span>
            </div>
          )}
          <div class="row">
            {action && <Send holder={holder} action={action} />}
            {option && <Send holder={holder} action={option} look="plain" />}
            {lock && now < lock.until && (
              <button
                class="plain"
                onClick={() =>
                  download(calendarFile(title, lock, `${key}-${lock.from}@${location.host}`, location.href))
                }
              >
                Add to calendar
              </button>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

function download(calendar: string): void {
  const href = URL.createObjectURL(new Blob([calendar], { type: "text/calendar" }));
  Object.assign(document.createElement("a"), { href, download: "unlock.ics" }).click();
}
