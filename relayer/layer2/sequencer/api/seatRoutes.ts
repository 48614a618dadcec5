import { getBytes, hashMessage } from "ethers";
import type { FastifyInstance } from "fastify";
import { SEATS_PATH, SEAT_REQUEST_SECONDS, SEAT_TOKEN_SECONDS, seatRequestText } from "../../../../protocol/api/seats";
import { HttpError, notFound, parseRequest } from "../../../../runtime/http/httpError";
import type { Tokens } from "../../../../runtime/http/tokens";
import type { Clock } from "../../../../runtime/ports";
import { isSeat } from "../quotas/source";
import type { Sequencer } from "../sequencer";
import { sessionJson } from "./apiJson";
import { seatRequest } from "./requestMessages";
import { MAX_SEAT_BYTES, seatSubject, seatsOf, senderOf, tableIndexOf } from "./seatLane";
import { stateOf } from "./stateRoutes";
import type { SubmissionRate } from "./submissionRate";

/** The number of transactions that a signed request counts as, because its signer is recovered in this thread. */
const REQUEST_COST = 10;

export interface SeatRoutesDeps {
  readonly chainId: bigint;
  readonly rollup: string;
  readonly sequencer: Pick<Sequencer, "intake" | "state">;
  /** What the sequencer needs to issue seat tokens. Without it, there is no seat lane. */
  readonly seats?: { readonly tokens: Tokens; readonly clock: Pick<Clock, "now"> } | undefined;
}

/**
 * Registers the route that issues a seat token for a signed request, and renews one without a signature. The response
 * also has the session, which shows a player who has just sat down whether the game has started.
 */
export function seatRoutes(api: FastifyInstance, deps: SeatRoutesDeps, rate: SubmissionRate): void {
  const { sequencer, seats } = deps;
  api.post(SEATS_PATH, { bodyLimit: MAX_SEAT_BYTES }, async (request, reply) => {
    if (seats === undefined) throw notFound("NO_SEAT_LANE", "This sequencer issues no seat tokens. Play without one.");
    const sender = senderOf(request);
    let subject: string | undefined = sender.id;
    if (!isSeat(sender.id)) {
      const { signature, ...asked } = parseRequest(seatRequest, request.body);
      rate.require(sender, REQUEST_COST);
      const now = Math.floor(seats.clock.now() / 1_000);
      if (asked.until <= now || asked.until > now + SEAT_REQUEST_SECONDS) {
        const message = `until: Expected a time within ${SEAT_REQUEST_SECONDS} seconds after now.`;
        return reply.status(400).send({ error: "WRONG_TIME", message, now });
      }
      const key = sequencer.intake.signerOf(getBytes(hashMessage(seatRequestText(deps, asked))), signature);
      subject = key && seatSubject(asked.index, asked.opening, key);
    }
    const state = stateOf(sequencer);
    if (subject === undefined || seatsOf(state, subject).length === 0)
      throw new HttpError(403, "WRONG_SEAT", "This key cannot move for any seat at this table. Sit down first.");
    const session = sessionJson(state, tableIndexOf(subject));
    await state.durable();
    return { token: seats.tokens.issue(subject, SEAT_TOKEN_SECONDS), session };
  });
}
