import type { Submitted } from "../../layer2/sequencerApi";
import type { Server } from "../server";
import type { Inbox } from "./inbox";
import { SeatLane } from "./seatLane";
import { chainTime, type TableOptions } from "./tableOptions";
import { fetchReport, type TableReport } from "./tableReport";
import type { TableView } from "./tableView";

/** In this many last seconds of a turn, a request that gets no prompt response is repeated over HTTP. */
const URGENT_SECONDS = 15;

/** The table that a link belongs to. */
interface Owner {
  readonly view: TableView;
  onNeeds(): void;
}

/** Carries a table's requests to the sequencer, in the seat lane if the player has one, and delivers the lane's pushes. */
export class SequencerLink {
  lane: SeatLane | undefined;

  constructor(
    private readonly options: TableOptions,
    private readonly inbox: Inbox,
    private readonly table: Owner,
  ) {}

  /** Starts the seat lane, if the player can obtain a seat token. */
  async openLane(server: Server): Promise<void> {
    const { options, inbox, table } = this;
    const { key, venue, signText } = options.player ?? {};
    if (!key || !venue || !signText) return;
    const { session, store } = options;
    const lane = new SeatLane({
      server,
      player: { key, venue, signText },
      session,
      store,
      isSeated: () => table.view.seat !== undefined && !table.view.isElsewhere && !table.view.isPaid,
      isUrgent: () =>
        table.view.isSending && chainTime(options) > Number(table.view.session?.deadline) - URGENT_SECONDS,
      onReport: (report) => inbox.deliver({ type: "laneReported", report }),
      onStatus: () => {
        table.onNeeds();
        if (!lane.isLive) inbox.deliver({ type: "reportExpired" });
      },
    });
    this.lane = lane;
    const seat = session.seat?.key === key ? session.seat : undefined;
    if (seat !== undefined) inbox.apply({ type: "sequencerRead", report: { session: seat.session } });
    await lane.start(seat?.token);
  }

  /** Returns the report that the current round goes by. It asks the sequencer only if no pushed report will do. */
  async report(): Promise<TableReport> {
    const { report: known, mustRead } = this.inbox.state;
    if (known !== undefined && !mustRead) return known;
    const report = await (this.lane?.isUsable ? this.lane.read() : fetchReport(this.options.api, this.options.session));
    this.inbox.apply({ type: "sequencerRead", report });
    return report;
  }

  async submit(signed: Uint8Array): Promise<Submitted | undefined> {
    return this.lane?.isUsable ? this.lane.submit(signed) : (await this.options.api.submit([signed]))[0];
  }
}
