import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { DAILY_PATH, runMessage, type Leaderboard, type RunSubmission } from "../../../../../protocol/api/daily";
import { ask } from "../../../../../sdk/site/server";
import { remembered } from "../../../account/remembered";
import { server } from "../../../chain/networkState";
import { Failure, useAction, type ActionState } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { isSameAddress } from "../../../ui/text";
import { reworded } from "../../../ui/userFacingError";
import { scoreText } from "./texts";
import { UnsavedRuns, isFinalRejection, type FinishedRun } from "./unsavedRuns";

const rethrow = reworded({
  WRONG_DAY: t("This challenge ended before your score was saved. Play again for the new one."),
  FORGED: t("This browser is no longer authorized to play for you. Sign in again."),
});

const unsavedRuns = (): UnsavedRuns => new UnsavedRuns(localStorage, remembered.value?.address);

/** Returns the signed-in player's listed run of a leaderboard's day, if it was played in this browser. */
export function ownRun(gameId: number, { seed = "", own }: Leaderboard): FinishedRun | undefined {
  const run = unsavedRuns().saved({ gameId, seed });
  return isSameAddress(remembered.value?.address, own?.owner ?? "") && run?.score === own?.score ? run : undefined;
}

/**
 * Signs and submits a run. Unless `mayPrompt` is true, it does nothing if this browser has no session key, because
 * authorizing one needs the player's passkey or wallet.
 */
function submit(run: FinishedRun, mayPrompt: boolean): Promise<Leaderboard | undefined> {
  const { gameId, day, seed, log } = run;
  return unsavedRuns().submit(run, async () => {
    const { becomePlayer, knownPlayer } = await import("../../../account/player");
    const free = { gameId, stake: "0", seats: 1 };
    const player = await (mayPrompt ? becomePlayer(free, new AbortController().signal) : knownPlayer());
    if (player === undefined) return undefined;
    const owner = player.address.toLowerCase();
    const signature = await player.signText(runMessage(gameId, { day, seed, owner, log }));
    const body: RunSubmission = { day, owner, account: player.account.index, log, signature };
    return ask<Leaderboard>(server, `${DAILY_PATH}/${gameId}`, body).catch(rethrow);
  });
}

/** Submits a signed-in player's unsaved run in the background. After a temporary failure, the run stays in storage. */
export function retryUnsavedRun(gameId: number, seed: string): void {
  const run = remembered.value && unsavedRuns().best({ gameId, seed });
  if (run !== undefined) submit(run, false).catch(() => undefined);
}

export interface Saving extends Omit<ActionState, "run"> {
  /** The leaderboard, once the site has accepted the run. */
  readonly board: Leaderboard | undefined;
  /** False once the site has accepted the run or rejected it permanently. */
  readonly canSave: boolean;
  /** Submits the run, and prompts the player to sign in if necessary. */
  save(): void;
}

/**
 * Stores a run in the browser as soon as it is finished, and submits it if that needs no prompt. If an earlier unsaved
 * run has a higher score, that one is submitted instead.
 */
export function useSaving(finished: FinishedRun | undefined): Saving {
  const { run, isBusy, problem } = useAction();
  const settled = useSignal<{ readonly key: string; readonly board?: Leaderboard } | undefined>(undefined);
  const key = [finished?.gameId, finished?.seed, finished?.score].join();
  const save = (mayPrompt: boolean): void => {
    const best = finished && unsavedRuns().keep(finished);
    if (best === undefined || (!mayPrompt && remembered.value === undefined)) return;
    run(async () => {
      try {
        const board = await submit(best, mayPrompt);
        if (board !== undefined) settled.value = { key, board };
      } catch (error) {
        if (isFinalRejection(error)) settled.value = { key };
        throw error;
      }
    });
  };
  useEffect(() => save(false), [key]);
  const outcome = settled.value?.key === key ? settled.value : undefined;
  return {
    isBusy,
    problem,
    board: outcome?.board,
    canSave: finished !== undefined && !outcome,
    save: () => save(true),
  };
}

export const SaveButton = ({ saving, look }: { readonly saving: Saving; readonly look?: "primary" }) => (
  <button class={look} aria-busy={saving.isBusy} aria-disabled={saving.isBusy} onClick={saving.save}>
    {t("Save my score")}
  </button>
);

/** Offers to save a run of today from an earlier visit, if it would improve the player's score. */
export function UnsavedScore({ gameId, board }: { readonly gameId: number; readonly board: Leaderboard | undefined }) {
  const seed = board?.day === board?.today ? board?.seed : undefined;
  const best = seed === undefined ? undefined : unsavedRuns().best({ gameId, seed });
  const run = best && best.score > (board?.own?.score ?? -1) ? best : undefined;
  const saving = useSaving(run);
  // The site has this score, even if the request that submitted it has failed.
  if (best !== undefined && run === undefined) return null;
  return (
    <>
      {run && <p key={run.score}>{t("Your score of {score} is not saved yet.", { score: scoreText(run.score) })}</p>}
      <Failure problem={saving.problem} />
      {(saving.canSave || saving.isBusy) && <SaveButton saving={saving} />}
    </>
  );
}
