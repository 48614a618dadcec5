import { COUNTDOWN_SECONDS } from "../../../../../protocol/game/live";
import type { RefereeMessage } from "../../../../../protocol/game/liveMessages";
import type { Position } from "../../../../../sdk/board/host";
import type { LiveRules } from "../../../../../sdk/live/liveRules";
import type { LinkStatus, MatchLink } from "../../../../../sdk/live/matchLink";
import { MatchPlayer } from "../../../../../sdk/live/matchPlayer";
import type { MatchResult } from "../../../../../sdk/live/room";
import { BoardFeed } from "../board/boardFeed";

/** What the page around the board shows of a match. It changes only a few times per match. */
export interface MatchState {
  readonly link: LinkStatus;
  /** `loading` until this page has simulated a world, and `waiting` while the referee waits for another player. */
  readonly stage: "loading" | "waiting" | "running";
  readonly result?: MatchResult | undefined;
  /** True if the referee has contradicted this page's simulation, and undefined until that has been checked. */
  readonly hasDiverged?: boolean | undefined;
}

type Link = Pick<MatchLink, "status" | "onStatus" | "send" | "listen" | "connect" | "close">;

/** Plays one seat of a real-time match on a site, and reports its state to the page. */
export class OnlineMatch {
  readonly feed = new BoardFeed();
  state: MatchState;
  private player: MatchPlayer | undefined;
  private input = 0;
  private isClosed = false;

  /** Follows the link at once, so that a winner gets the verdict even if the board never loads. */
  constructor(
    private readonly link: Link,
    private readonly onChange: (state: MatchState) => void,
  ) {
    this.state = { link: link.status, stage: "loading" };
    this.feed.onInput = (value) => {
      this.input = value;
      this.player?.input(value);
    };
    link.onStatus = (status) => this.update({ link: status });
    link.listen((message) => this.receive(message));
  }

  /** Starts playing once the board has loaded. Until then, the referee counts the seat as absent and waits for it. */
  async play(rules: LiveRules, seat: number, seats: number): Promise<void> {
    await this.feed.loaded;
    if (this.isClosed || this.player !== undefined) return;
    this.player = new MatchPlayer({
      rules,
      connection: this.link,
      seat,
      seats,
      onPosition: (position) => this.show(position),
      onResult: (result, hasDiverged) => this.update({ result: this.state.result ?? result, hasDiverged }),
    });
    this.player.input(this.input);
  }

  /** Takes the seat back from another page. */
  reconnect(): void {
    this.link.connect();
  }

  close(): void {
    this.isClosed = true;
    this.player?.close();
    this.link.close();
  }

  private receive(message: RefereeMessage): void {
    if (message.type === "verdict" || message.type === "cancelled") this.update({ result: message });
  }

  private show(position: Position): void {
    this.feed.show(position);
    const stage = (position.startsIn ?? 0) > COUNTDOWN_SECONDS ? "waiting" : "running";
    if (stage !== this.state.stage) this.update({ stage });
  }

  private update(changes: Partial<MatchState>): void {
    if (this.isClosed) return;
    this.state = { ...this.state, ...changes };
    this.onChange(this.state);
  }
}
