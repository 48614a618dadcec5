import { calendarFile } from "./calendar";
import type { Position } from "../chain/position";
import { accountText } from "./knownNames";
import { dayText, shortHex } from "../ui/text";
import { transact, type Action } from "../chain/transact";
import { ActionForm } from "../chain/useAction";
import { requireAccount } from "./connectedAccount";
import { t } from "../ui/language";

interface SendProps {
  readonly action: Action;
  readonly look?: "primary" | "plain";
}

/** A button that sends a transaction. */
export function Send({ action, look = "primary" }: SendProps) {
  return (
    <ActionForm
      look={look}
      label={action.label}
      action={async () => (await transact(await requireAccount(), action)).label}
    />
  );
}

interface PositionsProps {
  readonly rows: readonly Position[];
  /** The chain's current time in Unix seconds, used to show the progress of locked positions. */
  readonly now?: bigint;
}

const withName = ({ account, title, ...rest }: Position): Position => ({
  ...rest,
  title: account === undefined ? title : title.replace(shortHex(account), accountText(account)),
});

/** Keeps a card from shrinking, for example when a withdrawal is paid and loses its progress bar. */
function keepHeight(card: HTMLElement | null): void {
  if (card) card.style.minHeight = `${card.getBoundingClientRect().height}px`;
}

/**
 * Lists positions with the next action available for each. A locked position also gets a progress bar from the start to
 * the end of its lock. A transfer changes without the user's doing, so its card must keep its height: a link to the
 * details holds the place of the button that a failure would add.
 */
export function Positions({ rows, now = 0n }: PositionsProps) {
  if (rows.length === 0) return null;
  return (
    <ul class="positions">
      {rows.map(withName).map(({ key, title, state, lock, action, option, link, isMoving }) => (
        <li key={key} class={action && "due"} ref={isMoving ? keepHeight : null}>
          <h2 key={title}>{link === undefined ? title : <a href={link}>{title}</a>}</h2>
          <p key={state}>{state}</p>
          {lock && (
            <div class="time-axis">
              <progress
                max={Number(lock.until - lock.from)}
                value={Number(now - lock.from)}
                aria-label={t("Time elapsed: {title}", { title })}
              />
              <span>{dayText(lock.from)}</span>
              <span>{dayText(lock.until)}</span>
            </div>
          )}
          <div class="row">
            {action && <Send action={action} />}
            {link !== undefined && !action && !lock && (
              <a class="button plain" href={link}>
                {t("Details")}
              </a>
            )}
            {option && <Send action={option} look="plain" />}
            {lock && now < lock.until && (
              <CalendarButton
                name="unlock"
                id={`${key}-${lock.from}`}
                text={t("{title} is unlocked", { title })}
                times={lock}
              />
            )}
          </div>
        </li>
      ))}
    </ul>
  );
}

interface CalendarProps {
  /** File name without the extension. */
  readonly name: string;
  /** ID of the calendar event. Calendar apps replace an existing event that has the same ID. */
  readonly id: string;
  readonly text: string;
  readonly times: NonNullable<Position["lock"]>;
  readonly label?: string;
}

/** A button that downloads a calendar event for `times.until`, with a link to the current page. */
export function CalendarButton({ name, id, text, times, label = t("Add to calendar") }: CalendarProps) {
  const save = (): void => {
    const file = calendarFile(text, times, `${id}@${location.host}`, location.origin + location.pathname);
    const href = URL.createObjectURL(new Blob([file], { type: "text/calendar" }));
    Object.assign(document.createElement("a"), { href, download: `${name}.ics` }).click();
  };
  return (
    <button class="plain" onClick={save}>
      {label}
    </button>
  );
}
