import type { Invitation } from "../../../../../protocol/api/invitations";
import type { ReadyCheck } from "../../../../../protocol/api/lobby";
import { PlayerLink, nameOf } from "../../../account/PlayerLink";
import { PlayerName } from "../../../account/PlayerName";
import { remembered } from "../../../account/remembered";
import { t } from "../../../ui/language";

interface CheckProps {
  readonly invitation: Invitation;
  /** The lobby's ready check. There is none while the invitation has free seats, or once it is closed. */
  readonly check: ReadyCheck | undefined;
}

/** Lists an invitation's seats, and who is ready. A free seat has a row too, so nothing moves when it is taken. */
export function Seats({ invitation: { host, invitees, settings }, check }: CheckProps) {
  const owners = [host, ...invitees];
  // A wager can go to any of the players, and anyone can copy a generated name.
  const player = (owner: string) =>
    BigInt(settings.stake) > 0n ? <PlayerName address={owner} /> : <PlayerLink owner={owner} />;
  const rows = Array.from({ length: settings.seats }, (_, at) => {
    const owner = owners[at];
    const isReady = check?.ready.some((each) => each === owner);
    return (
      <li key={owner ?? at}>
        {owner === undefined ? <span class="muted">{t("Open seat")}</span> : player(owner)}
        {check && (
          <span key={isReady} class="badge" data-ready={isReady}>
            {isReady ? t("Ready") : t("Not ready")}
          </span>
        )}
      </li>
    );
  });
  return (
    <ul class="invitation-players" aria-label={t("Players")}>
      {rows}
    </ul>
  );
}

/** Says what an invitation is waiting for. The text depends only on the server's state, so all players agree on it. */
export function waitingText({ invitation: { players }, check }: CheckProps, me: string | undefined): string {
  if (players === undefined || check === undefined) return t("Waiting for more players to accept…");
  const awaited = players.filter((owner) => !check.ready.includes(owner));
  if (check.stage === "starting" || awaited[0] === undefined) return t("Starting the game…");
  if (awaited.length > 1) return t("Waiting for {count} players to be ready…", { count: awaited.length });
  return awaited[0] === me
    ? t("Waiting for you to be ready…")
    : t("Waiting for {name} to be ready…", { name: nameOf(awaited[0]) });
}

/** Explains the ready check, or says that its last attempt to start the game has failed. */
export function noteText({ invitation: { settings }, check }: CheckProps): string {
  const hasFailed = check?.stage === "failed";
  const note = hasFailed
    ? t("The game did not start, because not every player could be seated.")
    : remembered.value === undefined
      ? t("The game starts when everyone is ready. You can leave, and come back with the same link.")
      : t("The game starts when everyone is ready. You can leave, and come back from your inbox.");
  if (settings.stake === "0") return note;
  return `${note} ${hasFailed ? t("Any wager that was taken is refunded within a minute.") : t("You are not charged until then.")}`;
}
