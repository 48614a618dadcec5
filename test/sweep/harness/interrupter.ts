import type { Chain } from "./chain";
import type { MadeRequest, Point } from "./points";
import { Program, type Exchange, type Request, type Surroundings } from "./program";
import type { Job } from "./scenario";

/** The pause of a run in which a pending transaction is mined, so that the command first sees it pending. */
const MINING_PAUSE = 3;

/** Runs a job once, lists its requests, and interrupts it at a point if one is given. */
export class Interrupter implements Surroundings {
  readonly requests: MadeRequest[] = [];
  /** True once the run has made the request of the point. */
  hasReachedPoint = false;
  /** The number of requests that have changed something. */
  writes = 0;
  private readonly program = new Program(this);
  private stopsAtNextRequest = false;
  private pauses = 0;

  /** @param digestFiles Identifies the present contents of the command's files and records. */
  constructor(
    private readonly job: Job,
    private readonly chain: Chain,
    private readonly point?: Point,
    private readonly digestFiles?: () => string,
  ) {}

  /** Returns undefined if the command succeeded, and otherwise the reason why it did not. */
  run(): Promise<Error | undefined> {
    return this.program.run(() => this.job.run(this.program));
  }

  async request<Response>(request: Request, exchange: Exchange<Response>): Promise<Response> {
    if (this.stopsAtNextRequest) return this.interrupt("stop", exchange);
    this.requests.push({ ...request, state: `${this.writes} ${this.pauses} ${this.digestFiles?.()}` });
    const act = (): Promise<Response> => {
      if (request.kind !== "read") this.writes += 1;
      if (request.simulation === undefined) return exchange.act();
      return this.chain.simulate(request.simulation, () => exchange.act());
    };
    const { point } = this;
    if (point?.name !== request.name) return act();
    if (this.requests.filter(({ name }) => name === point.name).length !== point.occurrence) return act();

    this.hasReachedPoint = true;
    if (point.moment === "before") return this.interrupt(point.fault, exchange);
    if (point.pool !== undefined) await this.chain.hold();
    const response = await act();
    if (point.moment === "after") return this.interrupt(point.fault, exchange);
    this.stopsAtNextRequest = true;
    return response;
  }

  async pause(): Promise<void> {
    this.pauses += 1;
    if (this.pauses >= MINING_PAUSE) await this.chain.minePending();
    await this.job.duringPause?.();
  }

  private interrupt<Response>(fault: Point["fault"], exchange: Exchange<Response>): Promise<Response> {
    // A program that was killed never sees the failure.
    if (fault === "stop") this.program.kill();
    return exchange.fail();
  }
}
