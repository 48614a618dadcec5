import { calendarFile } from "../../ui/calendar";
import type { Position } from "../../chain/position";
import { accountText } from "../../names/knownNames";
import { dayText, shortHex } from "../../ui/text";
import { transact, type Action } from "../../chain/transact";
import { ActionForm } from "../../ui/useAction";
import { requireHolder } from "../holder";
import { t } from "../../ui/language";

interface SendProps {
  readonly action: Action;
  readonly look?: "primary" | "plain";
}

/** The button of a transaction. */
export function Send({ action, look = "primary" }: SendProps) {
  return (
    <ActionForm
      look={look}
      label={action.label}
      action={async () => (await transact(await requireHolder(), action)).label}
    />
  );
}

interface PositionsProps {
  readonly rows: readonly Position[];
  /** The chain's Unix seconds, for positions with a lock. */
  readonly now?: bigint;
}

const withName = ({ account, title, ...rest }: Position): Position => ({
  ...rest,
  title: account === undefined ? title : title.replace(shortHex(account), accountText(account)),
});

/** Shows each position as a bar from its start to its end, with the next thing to do. */
export function Positions({ rows, now = 0n }: PositionsProps) {
  if (rows.length === 0) return null;
  return (
    <ul class="positions">
      {rows.map(withName).map(({ key, title, state, lock, action, option, link }) => (
        <li key={key} class={action && "due"}>
          <h2 key={title}>{link === undefined ? title : <a href={link}>{title}</a>}</h2>
          <p key={state}>{state}</p>
          {lock && (
            <div class="time-axis">
              <progress
                max={Number(lock.until - lock.from)}
                value={Number(now - lock.from)}
                aria-label={t("Time passed: {title}", { title })}
              />
              <span>{dayText(lock.from)}</span>
              <span>{dayText(lock.until)}</span>
            </div>
          )}
          <div class="row">
            {action && <Send action={action} />}
            {option && <Send action={option} look="plain" />}
            {lock && now < lock.until && (
              <button
                class="plain"
                onClick={() =>
                  download(
                    calendarFile(
                      t("{title} is unlocked", { title }),
                      lock,
                      `${key}-${lock.from}@${location.host}`,
                      location.href,
                    ),
                  )
                }
              >
                {t("Add to calendar")}
              </button>
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

/** Lets the browser save a calendar file. */
export function download(calendar: string, name = "unlock.ics"): void {
  const href = URL.createObjectURL(new Blob([calendar], { type: "text/calendar" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
}
