import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Network } from "../../../../protocol/api/siteNetwork";
import { OpenTables } from "./OpenTables";
import { PracticeBoard } from "../boards/PracticeBoard";
import { budgetOf, stakeOf } from "../coins";
import { GAME_PAGES, type GamePageInfo } from "../games";
import { NoSuchPage } from "../../shell/NoSuchPage";
import { network, requireNetwork, server } from "../../shell/networkState";
import { findTable, leaveWaiting, openTable } from "../match";
import { becomePlayer, knownGuest, money } from "../../account/player";
import { remembered } from "../../account/remembered";
import { useStanding } from "../../account/standing";
import { rememberPrivate } from "../privateTables";
import { Starting } from "../../shell/Starting";
import { Failure, useAction } from "../../ui/useAction";
import { tableName } from "../tableName";
import { t } from "../../ui/language";

/** Page of one game: a practice board, and buttons to play against another person. */
export function GamePage({ id }: { readonly id: string }) {
  const game = GAME_PAGES.find(({ slug }) => slug === id);
  return game === undefined ? <NoSuchPage /> : <Game game={game} />;
}

function Game({ game }: { readonly game: GamePageInfo }) {
  const { route } = useLocation();
  const attempt = useAction();
  useEffect(() => void (document.title = `${game.title} · COS GameNet`), [game]);

  const sit = (invites: boolean): void =>
    attempt.run(async () => {
      const guest = await becomePlayer();
      const ready = requireNetwork();
      // A player waits at one table at a time.
      await leaveWaiting(guest);
      const found = invites ? undefined : await findTable(server, ready, guest, game.name);
      const table = found ?? (await openTable(server, ready, guest, game.name, invites ? "invited" : "open"));
      if (invites) rememberPrivate(table);
      route(`/table/${tableName(table)}`);
    });

  const isReady = network.value?.state === "ready";
  return (
    <>
      <h1>{game.title}</h1>
      <OpenTables />
      <div class="two">
        <section class="seat-card">
          <h2>{t("Play a person")}</h2>
          <Stakes />
          <Starting />
          <div class="actions">
            <button class="primary" disabled={!isReady || attempt.isBusy} onClick={() => sit(false)}>
              {attempt.isBusy ? t("One moment…") : t("Play now")}
            </button>
            <button disabled={!isReady || attempt.isBusy} onClick={() => sit(true)}>
              {t("Invite a friend")}
            </button>
          </div>
          <Failure problem={attempt.problem} />
        </section>
        <section class="practice" aria-label={t("Practice")}>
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
  const coins = useStanding().value?.coins;
  const left = useSignal<bigint | undefined>(undefined);
  useEffect(() => {
    if (isReady)
      void knownGuest().then(
        (guest) => (left.value = guest?.budget),
        () => undefined,
      );
  }, [isReady]);
  const now = network.value;
  if (now === undefined) return <p class="muted">{t("Connecting…")}</p>;
  return (
    <>
      <p>{t("{amount} each, and the winner takes both.", { amount: money(stakeOf(now)) })}</p>
      {isGiven && remembered.value === undefined && <p>{t("You are given some to begin with.")}</p>}
      {!isGiven && coins !== undefined && coins < stakeOf(now) && (
        <p>
          <a class="button primary" href="/wallet/add">
            {t("Add coins")}
          </a>
        </p>
      )}
      <p class="muted">{budgetInWords(left.value, now)}</p>
    </>
  );
}

function budgetInWords(left: bigint | undefined, now: Network): string {
  const whole = money(budgetOf(now));
  if (left === undefined) return t("By playing you allow this browser to stake {whole} in all.", { whole });
  if (left >= stakeOf(now)) return t("This browser may stake {amount} more.", { amount: money(left) });
  return t("This browser’s budget is used up or has expired. By playing on you allow it another {whole}.", { whole });
}
