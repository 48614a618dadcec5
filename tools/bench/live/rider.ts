import { ABSENT } from "../../../protocol/game/live";
import type { RefereeMessage } from "../../../protocol/game/liveMessages";
import type { LiveRules } from "../../../sdk/live/liveRules";
import type { MatchLink } from "../../../sdk/live/matchLink";
import { Predictor } from "../../../sdk/live/predictor";
import type { MatchResult } from "../../../sdk/live/room";
import type { MatchAudit } from "./matchAudit";
import { Steering } from "./steering";

const SEATS = 2;
/** A rider advances with each frame, as a hidden tab does. The timer keeps it present while no frames arrive. */
const ADVANCE_MS = 50;

/** Options of `Rider`. */
export interface RiderOptions {
  readonly rules: LiveRules;
  readonly link: MatchLink;
  readonly seat: number;
  readonly audit: MatchAudit;
  /** The step of each round after which the seat stops steering. By default, it never does. */
  readonly lastStep?: number;
  /** Called with each tick that the referee has sealed. */
  readonly onFrame?: (tick: number) => void;
  /** Called with each message that the seat sends. */
  readonly onSend?: () => void;
}

/** Plays one seat of a duel of `LightCycles`. It drives the SDK's `Predictor` as `MatchPlayer` does, without a board. */
export class Rider {
  /** Resolves when the match has ended. It is `undefined` if the seat came back too late to get the result. */
  readonly result: Promise<MatchResult | undefined>;
  /** The number of frames in which this seat saw its opponent absent. */
  opponentAbsentTicks = 0;
  private readonly predictor: Predictor;
  private readonly steering: Steering;
  private readonly timer = setInterval(() => this.advance(), ADVANCE_MS);

  constructor(private readonly options: RiderOptions) {
    const { rules, link, seat, lastStep, onSend } = options;
    this.predictor = new Predictor(rules, seat, SEATS, (message) => {
      onSend?.();
      link.send(message);
    });
    this.steering = new Steering(seat, lastStep);
    this.result = new Promise<MatchResult | undefined>((resolve) => {
      link.onStatus = (status) => status === "lost" && resolve(undefined);
      link.listen((message) => {
        this.receive(message);
        if (message.type === "verdict" || message.type === "cancelled") resolve(message);
      });
    }).finally(() => this.close());
  }

  /** Leaves the match. */
  close(): void {
    clearInterval(this.timer);
    this.options.link.close();
  }

  private receive(message: RefereeMessage): void {
    const { seat, audit, onFrame } = this.options;
    this.predictor.receive(message);
    audit.check(this.predictor, message);
    this.advance();
    if (message.type !== "frame") return;
    if (message.inputs[1 - seat] === ABSENT) this.opponentAbsentTicks += 1;
    onFrame?.(message.tick);
  }

  private advance(): void {
    const shown = this.predictor.advance(performance.now(), this.steering.input);
    if (shown === undefined) return;
    const before = this.steering.input;
    this.steering.see(shown.world);
    if (this.steering.input !== before) this.predictor.advance(performance.now(), this.steering.input);
  }
}
