import { SEATS_PATH, SEAT_REQUEST_SECONDS, seatRequestText } from "../../protocol/api/seats";
import type { L2Session } from "../layer2/sequencerApi";
import type { SessionId } from "../layer2/terms";
import { request, type Fetch } from "../transport/fetch";
import type { PlayerAccount } from "./playerAccount";

/** A seat token, together with the session as it was when the game had started. */
export interface ConfirmedSeat {
  /** The address of the session key that the token is for, in lower case. */
  readonly key: string;
  readonly token: string;
  readonly session: L2Session;
}

/** A running table that matchmaking has found. Pass it to `Table` as `session`, which then need not ask for the seat. */
export interface FoundTable extends SessionId {
  /** Absent if the site has no seat lane. The token is a credential, so do not show it to others. */
  readonly seat?: ConfirmedSeat;
}

interface SeatResponse {
  readonly status: number;
  readonly token: string | undefined;
  /** The sequencer's Unix time, if it rejected the request's expiry. */
  readonly now: number | undefined;
}

/**
 * Signs and sends a request for a seat token. Rejects if the request fails or the response is not JSON.
 * @param skew The seconds by which the sequencer's clock is ahead of this device's.
 */
export async function requestSeat(
  origin: string,
  fetcher: Fetch,
  { venue, signText }: Pick<PlayerAccount, "venue" | "signText">,
  { index, opening }: SessionId,
  skew = 0,
): Promise<SeatResponse> {
  const until = Math.floor(Date.now() / 1_000 + skew + SEAT_REQUEST_SECONDS / 2);
  const signature = await signText(seatRequestText(venue, { index, opening, until }));
  const body = JSON.stringify({ index, opening: `${opening}`, until, signature });
  const { status, text } = await request(fetcher, origin + SEATS_PATH, "POST", body);
  if (status === 404) return { status, token: undefined, now: undefined };
  const { token, now } = JSON.parse(text) as Partial<Record<"token" | "now", unknown>>;
  return {
    status,
    token: typeof token === "string" ? token : undefined,
    now: typeof now === "number" ? now : undefined,
  };
}
