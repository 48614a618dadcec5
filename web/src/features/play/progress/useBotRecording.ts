import { useLayoutEffect } from "preact/hooks";
import type { RecordedGame } from "./botRecords";
import { recordBotGame, type BotGame } from "./recordBotGame";
import { recordRevision } from "./shownRecords";

/** Records a game against bots once, as soon as it has a result. */
export function useBotRecording(game: RecordedGame, result: BotGame | undefined): void {
  useLayoutEffect(() => {
    if (result === undefined) return;
    recordBotGame(localStorage, game, result);
    recordRevision.value++;
  }, [result === undefined]);
}
