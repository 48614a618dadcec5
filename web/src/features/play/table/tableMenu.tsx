import { useSignal } from "@preact/signals";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { t } from "../../../ui/language";
import { showSheet } from "../../../ui/Sheet";
import { BoardNotice } from "../board/BoardFrame";
import { clockText } from "../../../chain/tableSettings";
import { RulesList } from "../RulesList";
import { isMuted, mute } from "./attention";

/**
 * Opens a sheet with a table's rules and settings.
 * @param reload Callback that reloads the board.
 */
export function showMenu(
  { manifest }: HostedGame,
  settings: Parameters<typeof clockText>[0],
  reload?: () => void,
): void {
  showSheet(t("Rules"), (done) => (
    <>
      <RulesList manifest={manifest} />
      <p>{clockText(settings)}</p>
      <div class="actions">
        <Switches />
        {reload && <button onClick={() => [reload, done].forEach((step) => step())}>{t("Reload board")}</button>}
      </div>
      <p class="muted">{t("Anyone with this page’s link can watch.")}</p>
      <BoardNotice />
    </>
  )).catch(() => undefined);
}

function Switches() {
  const permission = useSignal(globalThis.Notification?.permission);
  return (
    <>
      <button onClick={() => mute(!isMuted.value)}>{isMuted.value ? t("Turn sound on") : t("Turn sound off")}</button>
      {permission.value === "default" && (
        <button onClick={async () => (permission.value = await Notification.requestPermission())}>
          {t("Notify me on my turn")}
        </button>
      )}
    </>
  );
}
