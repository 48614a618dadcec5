import * as z from "zod";
import { parseMove, parseSession, type L2Session, type SequencerApi } from "../../layer2/sequencerApi";
import type { SessionId } from "../../layer2/terms";

/** What the sequencer reports about a table. It has neither field if the table was refunded or never existed. */
export interface TableReport {
  /** The session, while it is waiting or running. */
  readonly session?: L2Session | undefined;
  /** The final game state in hex, if the table was paid out according to its outcome. */
  readonly finalState?: string | undefined;
}

const FINISHED = z.object({ opening: z.string(), state: z.string().regex(/^0x([0-9a-f]{2})*$/) });

/** Reads a table over HTTP. */
export async function fetchReport(api: SequencerApi, table: SessionId): Promise<TableReport> {
  const session = await api.session(table);
  return session === undefined ? { finalState: (await api.finished(table))?.state } : { session };
}

/** Parses a message of the seat lane that describes the whole table. Returns `undefined` if it is malformed. */
export function parseReport(
  message: { readonly session?: unknown; readonly finished?: unknown },
  { opening }: SessionId,
): TableReport | undefined {
  if (message.session === null) {
    const finished = FINISHED.safeParse(message.finished).data;
    return { finalState: finished?.opening === `${opening}` ? finished.state : undefined };
  }
  const session = parseSession(message.session);
  return session && (session.opening === opening ? { session } : {});
}

/** Applies a pushed move to a running session. Returns `undefined` if it is malformed, or the session already has it. */
export function afterMove(session: L2Session, pushed: unknown): L2Session | undefined {
  const move = parseMove(pushed);
  if (move?.opening !== session.opening || session.phase !== "running") return undefined;
  const { nonces, ...changed } = move;
  const steps = session.players.map(({ nonce }, seat) => (nonces[seat] ?? -1n) - nonce);
  if (steps.some((step) => step < 0n) || steps.every((step) => step === 0n)) return undefined;
  const players = session.players.map((player, seat) => ({ ...player, nonce: nonces[seat] as bigint }));
  const moved = { ...session, ...changed, players };
  if (move.extraTimeUntil === undefined) delete moved.extraTimeUntil;
  return moved;
}
