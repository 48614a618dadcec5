import { getBytes, hashMessage } from "ethers";
import { SEATS_PATH, SEAT_REQUEST_SECONDS, SEAT_TOKEN_SECONDS, seatRequestText } from "../../../../protocol/api/seats";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Tokens } from "../../../../runtime/http/tokens";
import type { Clock } from "../../../../runtime/ports";
import type { Receipt } from "../execution/receipts";
import { isSeat } from "../quotas/source";
import type { Sequencer } from "../sequencer";
import { sessionJson, type PendingState } from "./apiJson";
import { seatRequest } from "./requestMessages";
import { MAX_SEAT_BYTES, mayMove, seatSubject } from "./seatLane";
import { stateOf } from "./stateRoutes";
import type { SubmissionRate } from "./submissionRate";
import type { Router } from "./router";

/** The number of transactions that a signed request counts as, because its signer is recovered in this thread. */
export const SEAT_REQUEST_COST = 10;

export interface SeatRoutesDeps {
  readonly chainId: bigint;
  readonly rollup: string;
  readonly sequencer: Pick<Sequencer, "intake" | "state">;
  /** What the sequencer needs to issue seat tokens. Without it, there is no seat lane. */
  readonly seats?: { readonly tokens: Tokens; readonly clock: Pick<Clock, "now"> } | undefined;
}

/** Returns a key's seat token and the session, for the table that an acknowledged transaction has opened or joined. */
export function seatAfter(
  state: PendingState,
  tokens: Tokens,
  key: Uint8Array,
  transaction: Transaction,
  { leaves }: Receipt,
) {
  for (const index of transaction.kind === "SessionJoin" ? [transaction.session] : leaves) {
    const session = state.leaf(index);
    const subject = session?.kind === "Session" ? seatSubject(index, session.opening, key) : undefined;
    if (subject !== undefined && mayMove(state, subject)) {
      return { token: tokens.issue(subject, SEAT_TOKEN_SECONDS), session: sessionJson(state, index) };
    }
  }
  return undefined;
}

/** Registers the route that issues a seat token for a signed request, and renews one without a signature. */
export function seatRoutes(api: Router, deps: SeatRoutesDeps, rate: SubmissionRate): void {
  const { sequencer, seats } = deps;
  api.post(SEATS_PATH, MAX_SEAT_BYTES, async (request) => {
    if (seats === undefined) throw notFound("NO_SEAT_LANE", "This sequencer issues no seat tokens. Play without one.");
    const sender = request.sender;
    let subject: string | undefined = sender.id;
    if (!isSeat(sender.id)) {
      const { signature, ...asked } = parseRequest(seatRequest, request.body);
      rate.require(sender, SEAT_REQUEST_COST);
      const now = Math.floor(seats.clock.now() / 1_000);
      if (asked.until <= now || asked.until > now + SEAT_REQUEST_SECONDS) {
        const message = `until: Expected a time within ${SEAT_REQUEST_SECONDS} seconds after now.`;
        throw new HttpError(400, "WRONG_TIME", message, { now });
      }
      const key = sequencer.intake.signerOf(getBytes(hashMessage(seatRequestText(deps, asked))), signature);
      subject = key && seatSubject(asked.index, asked.opening, key);
    }
    const state = stateOf(sequencer);
    if (subject === undefined || !mayMove(state, subject)) {
      throw new HttpError(403, "WRONG_SEAT", "This key cannot move for any seat at this table. Sit down first.");
    }
    await state.durable();
    return { token: seats.tokens.issue(subject, SEAT_TOKEN_SECONDS) };
  });
}
