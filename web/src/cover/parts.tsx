import "./cover.css";
import type { Signal } from "@preact/signals";
import { sha256 } from "ethers";
import type { Standing } from "../../../protocol/cover/club";
import { download } from "../account/wallets/Positions";
import type { Site } from "../chain/site";
import type { Holder } from "../chain/transact";
import { calendarFile } from "../ui/calendar";
import { t } from "../ui/language";
import { Badge } from "../ui/parts";
import type { Club, Person } from "./clubs";

/** The visitor who is signed in, with its state in a club. */
export interface Me extends Person {
  readonly holder: Holder;
}

export interface ClubProps {
  readonly site: Site;
  readonly club: Club;
  readonly me: Me | undefined;
}

const BADGES: Readonly<Record<Standing, { readonly word: string; readonly text: string }>> = {
  outside: { word: "ended", text: t("Not a member") },
  invited: { word: "sent", text: t("Invited to join") },
  short: { word: "low", text: t("Below the cap") },
  waiting: { word: "sent", text: t("Not covered yet") },
  covered: { word: "active", text: t("Covered") },
  leaving: { word: "ended", text: t("On notice") },
};

export const StandingBadge = ({ of }: { readonly of: Person }) => <Badge {...BADGES[of.standing]} />;

/** A field that gives the SHA-256 of a file, and an empty text without one. The file stays on the device. */
export function DocumentField({ label, hash }: { readonly label: string; readonly hash: Signal<string> }) {
  const choose = async (input: HTMLInputElement): Promise<void> => {
    const file = input.files?.[0];
    hash.value = "";
    const bytes = await file?.arrayBuffer().catch(() => undefined);
    if (bytes && file === input.files?.[0]) hash.value = sha256(new Uint8Array(bytes));
  };
  return (
    <label>
      {label}
      <input type="file" onChange={({ currentTarget }) => void choose(currentTarget)} />
    </label>
  );
}

/** The button that saves a calendar's entry for the time `at`. */
export function Reminder({ club, at, text }: { readonly club: Club; readonly at: bigint; readonly text: string }) {
  const file = () =>
    calendarFile(text, { from: club.now, until: at }, `club-${club.id}-${at}@${location.host}`, location.href);
  return (
    <button class="plain" onClick={() => download(file(), "club.ics")}>
      {t("Remind me: {text}", { text })}
    </button>
  );
}

/** The button that turns to the next page of a list, and from its last page to the first. */
export const Pager = ({ before, next }: { readonly before: Signal<string>; readonly next: string | undefined }) =>
  next || before.value ? (
    <button onClick={() => (before.value = next ? `&before=${next}` : "")}>
      {next ? t("Earlier ones") : t("Latest ones")}
    </button>
  ) : null;
