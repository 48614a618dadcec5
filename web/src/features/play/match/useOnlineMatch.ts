import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { BoardError } from "../../../../../protocol/game/tableProtocol";
import { postVerdict } from "../../../../../sdk/live/postVerdict";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import type { Table } from "../../../../../sdk/site/table/table";
import { formatError } from "../../../chain/errorMessages";
import { matchRulesOf, takeMatchLink } from "../matchSeeking";
import { OnlineMatch, type MatchState } from "./onlineMatch";

interface MatchSeat {
  readonly game: GameWithRules;
  /** The match token. Without it, the page does not connect to the referee. */
  readonly token: string | undefined;
  readonly session: L2Session;
  readonly seat: number | undefined;
  /** The table at which the verdict is posted, once it has loaded. */
  readonly table: Table | undefined;
}

/** Plays a seat of a real-time match while the component is mounted, and posts the verdict. */
export function useOnlineMatch({ game, token, session, seat, table }: MatchSeat) {
  const latest = useSignal<MatchState | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const postError = useSignal<BoardError | undefined>(undefined);
  const match = useMemo(() => {
    const show = (state: MatchState): void => {
      latest.value = state;
    };
    return token === undefined ? undefined : new OnlineMatch(takeMatchLink(token), show);
  }, []);
  useEffect(() => () => match?.close(), []);
  const fail = (error: unknown): void => {
    problem.value = formatError(error);
  };

  // The order of the seats is final only once the table has started.
  const finalSeat = session.phase === "running" ? seat : undefined;
  useEffect(() => {
    if (match === undefined || finalSeat === undefined) return;
    matchRulesOf(game)
      .then((rules) => match.play(rules, finalSeat, session.seats))
      .catch(fail);
  }, [finalSeat]);

  const state = latest.value ?? match?.state;
  const verdict = state?.result?.type === "verdict" ? state.result.move : undefined;
  useEffect(() => {
    if (table === undefined || verdict === undefined) return undefined;
    const left = new AbortController();
    postVerdict(table, verdict, left.signal).then((error) => {
      postError.value = error;
    }, fail);
    return () => left.abort();
  }, [table, verdict]);
  return { match, state, problem: problem.value, postError: postError.value };
}
