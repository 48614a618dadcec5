import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { firstIdOf, type HostedGame } from "../../../../../protocol/api/hostedGames";
import type { TableSettings, WaitingPlayers } from "../../../../../protocol/api/lobby";
import { equipmentId } from "../../../../../protocol/game/assetId";
import { isFast, needsInvitation } from "../../../../../sdk/site/tableSettings";
import { useAccountSummary } from "../../../account/accountSummary";
import { remembered } from "../../../account/remembered";
import { readyNetwork } from "../../../chain/networkState";
import { Starting } from "../../../chain/Starting";
import { t } from "../../../ui/language";
import { Failure, useAction } from "../../../chain/useAction";
import { useWaiting, localize } from "../../../chain/games";
import { useItems } from "../../../account/useItems";
import { clockText, keyOf, wagerText, useOffered } from "../../../chain/tableSettings";
import { Pills } from "../Pills";
import { joinedGame, tournamentOf } from "../tournament";
import { useSeeking } from "../useSeeking";
import { Waiting } from "./Waiting";

/** Lets the player choose table settings, and then look for an opponent or invite a friend. */
export function SeatCard({ game }: { readonly game: HostedGame }) {
  const { route } = useLocation();
  const inviting = useAction();
  const sizes = game.manifest.tables.map(({ seats }) => `${seats}`);
  const seats = useSignal(sizes[0] as string);
  const chosen = useSignal("");
  const item = useSignal("0");
  const offered = useOffered(game, Number(seats.value));
  const seeking = useSeeking(game);
  const waiting = useWaiting(game.id);
  // Preload the table page, because the move clock starts as soon as the last seat is taken.
  useEffect(() => void (seeking.stage && import("../TablePage").catch(() => undefined)), [seeking.stage]);
  const settings = offered?.find((each) => keyOf(each) === chosen.value) ?? offered?.[0];
  if (seeking.stage !== undefined) return <Waiting game={game} seeking={seeking} />;
  if (game.manifest.live && !game.isListed) {
    return (
      <p class="note">
        {t(
          "This site referees only the real-time games that it has reviewed, so this game cannot be played online here.",
        )}
      </p>
    );
  }
  const isByInvitation = settings !== undefined && needsInvitation(settings);
  const isBusy = seeking.isBusy || inviting.isBusy;
  const problem = seeking.problem ?? inviting.problem;
  const isReady = settings !== undefined && settings.gameId !== 0 && readyNetwork() !== undefined && !isBusy;
  const seek = (joins: boolean) => (): void => {
    joinedGame.value = joins ? game.id : undefined;
    if (settings) seeking.seek(settings, BigInt(item.value));
  };
  const inviteFriend = (): void =>
    inviting.run(async () => {
      joinedGame.value = undefined;
      if (settings) route(await (await import("../../invitations/invite")).invite(settings, BigInt(item.value)));
    });
  return (
    <>
      <div class="actions">
        <button class={isByInvitation ? "" : "primary"} disabled={!isReady || isByInvitation} onClick={seek(false)}>
          {isBusy ? t("One moment…") : t("Play now")}
        </button>
        <button class={isByInvitation ? "primary" : ""} disabled={!isReady} onClick={inviteFriend}>
          {t("Invite a friend")}
        </button>
      </div>
      <Pills
        label={t("Wager")}
        value={chosen}
        selected={settings && keyOf(settings)}
        of={offered?.map((each) => [keyOf(each), labelOf(each, offered, waiting)]) ?? []}
      />
      {sizes.length > 1 && <Pills label={t("Players")} value={seats} of={sizes.map((size) => [size, size])} />}
      {game.manifest.items.length > 0 && <Equip game={game} value={item} />}
      {settings?.stake === "0" && tournamentOf(game.id)?.isRunning && (
        <button class="plain" disabled={!isReady} onClick={seek(true)}>
          {t("Join tournament")}
        </button>
      )}
      {/* Keep this above the error message, which can appear late and would shift it just as the user taps. */}
      <AddFunds wager={BigInt(settings?.stake ?? 0)} hasFailed={problem !== undefined} />
      <Failure problem={problem} />
      <p class="muted clock-text">{settings && clockText(settings, game)}</p>
      {!game.isListed && <p class="note">{t("This site has not reviewed this game, so wagers are disabled.")}</p>}
      <Starting />
    </>
  );
}

function labelOf(
  settings: TableSettings,
  offered: readonly TableSettings[],
  waiting: readonly WaitingPlayers[],
): string {
  const count = waiting.find((row) => keyOf(row) === keyOf(settings))?.count;
  const isTwice = !isFast(settings) && offered.some((other) => other !== settings && other.stake === settings.stake);
  return [wagerText(settings), isTwice && t("protected"), count && t("{count} waiting", { count })]
    .filter(Boolean)
    .join(" · ");
}

/** Links to the wallet if the balance is too low. A test network offers a gift first, so it waits for a failure. */
export function AddFunds({ wager, hasFailed }: { readonly wager: bigint; readonly hasFailed: boolean }) {
  const summary = useAccountSummary().value;
  const nativeBalance = remembered.value && summary?.nativeBalance;
  const mayGetGift = readyNetwork()?.isTestnet !== false && !hasFailed;
  if (mayGetGift || nativeBalance === undefined || nativeBalance >= wager) return null;
  return (
    <a class="button primary" href="/wallet/add">
      {t("Add funds")}
    </a>
  );
}

export function Equip({ game, value }: { readonly game: HostedGame; readonly value: Signal<string> }) {
  const held = useItems().value;
  const owned = game.manifest.items
    .map((item) => [`${equipmentId(firstIdOf(game), item.number)}`, localize(item).name] as const)
    .filter(([id]) => held?.some((each) => `${each.id}` === id));
  return (
    <div class="equip">
      {owned.length === 0 ? (
        <small>{t("Items change how you play.")}</small>
      ) : (
        <Pills label={t("Item")} value={value} of={[["0", t("None")], ...owned]} />
      )}
      <a href={`/market/${game.path}`}>{t("Shop")}</a>
    </div>
  );
}
