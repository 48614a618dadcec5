import { HttpError } from "../../../../runtime/http/httpError";

const INTERRUPTED =
  "The sequencer stopped before it could confirm this request, which may or may not have taken effect. Send the same " +
  "request again.";

/** Creates the error that makes a client send its request again, which then reaches the next leader. */
export const interrupted = (): HttpError => new HttpError(503, "BUSY", INTERRUPTED);

/** The requests that wait for a write to the log. */
export class InFlight {
  private readonly waiting = new Set<(error: HttpError) => void>();

  /** Resolves like `result`, or rejects with status 503 if `interrupt` is called first. */
  track<Result>(result: Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.waiting.add(reject);
      void result.then(resolve, reject).finally(() => this.waiting.delete(reject));
    });
  }

  /** Ends all requests without a result. Reporting them as rejected would be wrong, because they may be in the log. */
  interrupt(): void {
    const error = interrupted();
    for (const reject of this.waiting) reject(error);
    this.waiting.clear();
  }
}
