import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import { sharesIn } from "../../../protocol/game/live";
import type { RefereeMessage } from "../../../protocol/game/liveMessages";
import type { Predictor } from "../../../sdk/live/predictor";

/** Compares everything that the seats of one real-time match have simulated and received. */
export class MatchAudit {
  /** True once a seat's simulation, a snapshot, another seat, the verdict or the payout has contradicted another. */
  hasDiverged = false;
  /** The digest of the first world that any seat had after each tick, and that of the first verdict. */
  private readonly digests = new Map<number | "verdict", number>();

  /** Checks a seat after its predictor has taken a message from the referee. */
  check({ confirmed, hasDiverged }: Predictor, message: RefereeMessage): void {
    if (hasDiverged) this.hasDiverged = true;
    // After a snapshot, this is the referee's own world. It is compared with what a connected seat has simulated.
    if (confirmed !== undefined) this.compare(confirmed.tick, confirmed.world);
    if (message.type === "verdict") this.compare("verdict", message.move);
  }

  /** Checks that a table has paid the shares of the verdict, in basis points. */
  checkPayout(verdict: Uint8Array, shares: readonly number[]): void {
    if (!isDeepStrictEqual(shares, sharesIn(verdict))) this.hasDiverged = true;
  }

  private compare(subject: number | "verdict", bytes: Uint8Array): void {
    const digest = crc32(bytes);
    const first = this.digests.get(subject);
    if (first === undefined) this.digests.set(subject, digest);
    else if (first !== digest) this.hasDiverged = true;
  }
}
