import { SEAT_TOKEN_SECONDS } from "../../../protocol/api/seats";
import { TOKEN_PARAMETER } from "../../../protocol/api/tokens";
import { SequencerApi, type Submitted } from "../../layer2/sequencerApi";
import type { SessionId } from "../../layer2/terms";
import type { Fetch } from "../../transport/fetch";
import { fetcherOf } from "../clientToken";
import type { KeyStore, PlayerAccount } from "../playerAccount";
import { SeatSocket, type SeatListener } from "./seatSocket";
import { requestSeat } from "../seatToken";
import type { Server } from "../server";
import { fetchReport, type TableReport } from "./tableReport";

const RETRY_MS = 1_000;
/** The age at which a token is renewed, and the time after which a site without a seat lane is asked again. */
const RENEW_MS = 600_000;

export interface SeatLaneOptions extends SeatListener {
  readonly server: Server;
  readonly player: Pick<PlayerAccount, "key" | "venue" | "signText">;
  readonly session: SessionId;
  /** Stores the seat token, so that a reloaded page has it even if the sequencer's public routes are flooded. */
  readonly store: KeyStore;
  /** Returns true while the player's key is known to play a seat at the table. */
  readonly isSeated: () => boolean;
  /** Returns true if the turn is about to end, so that a request cannot wait until the socket counts as silent. */
  readonly isUrgent: () => boolean;
}

interface Issued {
  readonly token: string;
  /** When the token was received, in Unix milliseconds on this device's clock. */
  readonly at: number;
}

/**
 * A seated player's own path to the sequencer. It obtains and renews the seat token, keeps a WebSocket open, and sends
 * the table's requests over that socket, or else over HTTP.
 */
export class SeatLane {
  private readonly api: SequencerApi;
  private issued: Issued | undefined;
  private readonly socket: SeatSocket;
  private timer: ReturnType<typeof setInterval> | undefined;
  /** The time before which no token is requested, in Unix milliseconds. */
  private askAt = 0;
  /** The difference between the sequencer's clock and this device's, in seconds. */
  private skew = 0;

  constructor(private readonly options: SeatLaneOptions) {
    this.api = new SequencerApi(options.server.origin, (url, init) => this.overHttp(url, init));
    this.socket = new SeatSocket(options.server, () => this.query(), options.session, options);
  }

  /** True while there is a token or a working socket. Otherwise, `read` and `submit` must not be used. */
  get isUsable(): boolean {
    return this.isLive || this.query() !== undefined;
  }

  /** True while the sequencer pushes the table's changes. */
  get isLive(): boolean {
    return this.socket.isLive;
  }

  /** True while the lane is live, or its first socket is still connecting. The table then needs no other source. */
  get reportsMoves(): boolean {
    return this.socket.reportsMoves;
  }

  /**
   * Maintains the token and the socket until `stop` is called.
   * @param token A token that has just been issued. By default, the stored token is loaded.
   */
  async start(token?: string): Promise<void> {
    this.timer = setInterval(() => this.maintain(), RETRY_MS);
    if (token !== undefined) return this.keep(token);
    const [stored, at] = (await this.options.store.get(this.name).catch(() => undefined))?.split(" ") ?? [];
    if (stored !== undefined) this.use({ token: stored, at: Number(at) });
    this.maintain();
  }

  /** @param hasEnded True if the game is over, so that the stored token can be deleted. */
  stop(hasEnded: boolean): void {
    clearInterval(this.timer);
    this.timer = undefined;
    this.socket.close();
    if (hasEnded) this.options.store.remove(this.name).catch(() => undefined);
  }

  /** Requests a token and opens the socket if either is due. It runs every second, and can be called sooner. */
  maintain(): void {
    if (this.timer === undefined) return;
    if (Date.now() >= this.askAt && this.options.isSeated()) void this.obtain();
    this.socket.check();
  }

  read(): Promise<TableReport> {
    return this.send(this.socket.read(), () => fetchReport(this.api, this.options.session));
  }

  /** Submits the player's move, or the table's settlement. */
  submit(signed: Uint8Array): Promise<Submitted | undefined> {
    return this.send(this.socket.submit(signed), async () => (await this.api.submit([signed]))[0]);
  }

  private get name(): string {
    return `seat:${this.options.session.opening}:${this.options.player.key}`;
  }

  private use(issued: Issued): void {
    this.issued = issued;
    this.askAt = issued.at + RENEW_MS;
  }

  private keep(token: string): void {
    this.use({ token, at: Date.now() });
    this.options.store.put(this.name, `${token} ${Date.now()}`).catch(() => undefined);
    this.maintain();
  }

  private query(): string | undefined {
    const { issued } = this;
    const isFresh = issued !== undefined && Date.now() < issued.at + 1_000 * SEAT_TOKEN_SECONDS;
    return isFresh ? `?${TOKEN_PARAMETER}=${encodeURIComponent(issued.token)}` : undefined;
  }

  /** Requests a token. The request is always signed, in case the sequencer no longer accepts the current token. */
  private async obtain(): Promise<void> {
    const { server, player, session } = this.options;
    this.askAt = Infinity;
    // After a failure, the table keeps working without a new token, and the request is repeated.
    const response = await requestSeat(server.origin, this.overHttp, player, session, this.skew).catch(() => undefined);
    if (response?.now !== undefined) this.skew = response.now - Date.now() / 1_000;
    if (response?.token !== undefined && this.timer !== undefined) return this.keep(response.token);
    this.askAt = Date.now() + (response?.status === 404 ? RENEW_MS : RETRY_MS / 2);
  }

  /**
   * Waits for the response to a request on the socket. The request is repeated over HTTP only if the socket cannot
   * carry it or is silent, and not if the sequencer is merely slow.
   */
  private async send<Value>(overSocket: Promise<Value | undefined>, overHttp: () => Promise<Value>) {
    const { socket } = this;
    let timer: ReturnType<typeof setInterval> | undefined;
    const silence = new Promise<undefined>((resolve) => {
      if (socket.isSilent) resolve(undefined);
      timer = setInterval(() => {
        if (socket.isSilent || this.options.isUrgent()) resolve(undefined);
      }, RETRY_MS);
    });
    const response = await Promise.race([overSocket, silence]).finally(() => clearInterval(timer));
    if (response !== undefined) return response;
    const repeated = overHttp();
    return Promise.race([repeated, overSocket.then((late) => late ?? repeated)]);
  }

  private readonly overHttp: Fetch = async (url, init) => {
    const { server } = this.options;
    const { fetcher } = server;
    const query = this.query();
    if (query === undefined) return fetcherOf(server)(url, init);
    // With the token in the URL and a plain-text body, a page on another origin needs no preflight request.
    const response = await fetcher(url + query, { ...init, headers: {} });
    if (response.status !== 403 && response.status !== 429) return response;
    if (response.status === 403) {
      // The key has lost its seat. Ask for a new token once the table shows that it has a seat again.
      this.issued = undefined;
      if (this.askAt !== Infinity) this.askAt = 0;
      this.socket.close();
    }
    await response.text();
    return fetcherOf(server)(url, init);
  };
}
