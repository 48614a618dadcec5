import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Network } from "../../../../protocol/api/siteNetwork";
import { OpenTables } from "./OpenTables";
import { PracticeBoard } from "../boards/PracticeBoard";
import { budgetOf, stakeOf } from "../coins";
import type { GamePageInfo } from "../games";
import { network, server } from "../../shell/networkState";
import { findTable, leaveWaiting, openTable } from "../match";
import { becomePlayer, knownGuest, money, requireNetwork } from "../../account/player";
import { rememberPrivate } from "../privateTables";
import { go } from "../../shell/router";
import { BrowserKeyNote } from "../../account/BrowserKeyNote";
import { KeyChoices } from "../../account/KeyChoices";
import { Starting } from "../../shell/Starting";
import { Problem, useAttempt } from "../../ui/useAttempt";
import { tableName } from "../tableName";

/** Page of one game: a practice board, and buttons to play against another person. */
export function GamePage({ game }: { readonly game: GamePageInfo }) {
  const attempt = useAttempt();
  /** True if the player chose to invite a friend. */
  const invites = useSignal(false);
  useEffect(() => void (document.title = `${game.title} · COS GameNet`), [game]);

  const sit = (withPasskey = true): Promise<void> =>
    attempt.run(async () => {
      const guest = await becomePlayer({ withPasskey });
      const ready = requireNetwork();
      // A player waits at one table at a time.
      await leaveWaiting(guest);
      const found = invites.value ? undefined : await findTable(server, ready, guest, game.name);
      const table = found ?? (await openTable(server, ready, guest, game.name, invites.value ? "invited" : "open"));
      if (invites.value) rememberPrivate(table);
      go(`/table/${tableName(table)}`);
    });
  const press = (invitesFriend: boolean): void => {
    invites.value = invitesFriend;
    void sit();
  };

  const isReady = network.value?.state === "ready";
  return (
    <>
      <h1>{game.title}</h1>
      <OpenTables />
      <div class="two">
        <section class="seat-card">
          <h2>Play a person</h2>
          <Stakes />
          <Starting />
          <div class="actions">
            <button class="primary" disabled={!isReady || attempt.isBusy} onClick={() => press(false)}>
              {attempt.isBusy ? "One moment…" : "Play now"}
            </button>
            <button disabled={!isReady || attempt.isBusy} onClick={() => press(true)}>
              Invite a friend
            </button>
          </div>
          <Problem error={attempt.error} />
          {attempt.error !== undefined && <KeyChoices play={(withPasskey) => void sit(withPasskey)} />}
          <BrowserKeyNote />
        </section>
        <section class="practice" aria-label="Practice">
          <PracticeBoard game={game.name} />
        </section>
      </div>
    </>
  );
}

/** The price of a seat, the prize, and what this browser may still stake. */
export function Stakes() {
  const isReady = network.value?.state === "ready";
  const isGiven = network.value?.state !== "ready" || network.value.testCoins;
  const left = useSignal<bigint | undefined>(undefined);
  useEffect(() => {
    if (isReady)
      void knownGuest().then(
        (guest) => (left.value = guest?.budget),
        () => undefined,
      );
  }, [isReady]);
  const now = network.value;
  if (now === undefined) return <p class="muted">Connecting…</p>;
  return (
    <>
      <p>
        {money(stakeOf(now))} each, and the winner takes both.{isGiven && " You are given some to begin with."}
      </p>
      <p class="muted">{budgetInWords(left.value, now)}</p>
    </>
  );
}

function budgetInWords(left: bigint | undefined, now: Network): string {
  const whole = money(budgetOf(now));
  if (left === undefined) return `By playing you allow this browser to stake ${whole} in all.`;
  if (left >= stakeOf(now)) return `This browser may stake ${money(left)} more.`;
  return `This browser’s budget is used up or has expired. By playing on you allow it another ${whole}.`;
}
