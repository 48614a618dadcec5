import { SEATS_PATH, SEAT_REQUEST_SECONDS, SEAT_TOKEN_SECONDS, seatRequestText } from "../../protocol/api/seats";
import { TOKEN_PARAMETER } from "../../protocol/api/tokens";
import { SequencerApi } from "../layer2/sequencerApi";
import type { SessionId } from "../layer2/terms";
import { request, type Fetch } from "../transport/fetch";
import { fetcherOf } from "./clientToken";
import type { KeyStore, PlayerAccount } from "./playerAccount";
import { SeatSocket } from "./seatSocket";
import type { Server } from "./server";

const RETRY_MS = 1_000;
/** The age at which a token is renewed, and the time after which a site without a seat lane is asked again. */
const RENEW_MS = 600_000;
/** How long a request waits for a response over the WebSocket before it is also sent over HTTP. */
const SOCKET_WAIT_MS = 1_000;

export interface SeatLaneOptions {
  readonly server: Server;
  readonly player: Pick<PlayerAccount, "key" | "venue" | "signText">;
  readonly session: SessionId;
  /** Stores the seat token, so that a reloaded page has it even if the sequencer's public routes are flooded. */
  readonly store: KeyStore;
  /** Returns true while the player's key is known to play a seat at the table. */
  readonly isSeated: () => boolean;
  /** Called with the session's JSON when the sequencer pushes it, and without it if a change may have been missed. */
  readonly onChange: (pushed?: unknown) => void;
}

type Reply = Awaited<ReturnType<Fetch>>;

interface Issued {
  readonly token: string;
  /** When the token was received, in Unix milliseconds on this device's clock. */
  readonly at: number;
}

const reply = (status: number, json: unknown): Reply => ({
  ok: status === 200,
  status,
  text: async () => JSON.stringify(json),
});

/**
 * A seated player's own path to the sequencer. It obtains and renews the seat token, keeps a WebSocket open, and sends
 * the table's requests over that socket, or else over HTTP.
 */
export class SeatLane {
  private readonly client: SequencerApi;
  private issued: Issued | undefined;
  private socket: SeatSocket | undefined;
  private timer: ReturnType<typeof setInterval> | undefined;
  /** The times before which no token is requested and no socket is opened, in Unix milliseconds. */
  private askAt = 0;
  private connectAt = 0;
  /** The difference between the sequencer's clock and this device's, in seconds. */
  private skew = 0;

  constructor(private readonly options: SeatLaneOptions) {
    this.client = new SequencerApi(options.server.origin, (url, init) => this.send(url, init));
  }

  /**
   * A client for the requests that a seat token allows: reading the table, and submitting a move or the settlement.
   * It is `undefined` while there is neither a token nor a working socket.
   */
  get api(): SequencerApi | undefined {
    return this.isLive || this.query() !== undefined ? this.client : undefined;
  }

  /** True while the sequencer pushes the table's changes. */
  get isLive(): boolean {
    return this.socket?.isLive === true;
  }

  /** Loads the stored token, and maintains the token and the socket until `stop` is called. */
  async start(): Promise<void> {
    this.timer = setInterval(() => this.maintain(), RETRY_MS);
    const [token, at] = (await this.options.store.get(this.name).catch(() => undefined))?.split(" ") ?? [];
    if (token !== undefined) this.use({ token, at: Number(at) });
    this.maintain();
  }

  /** @param hasEnded True if the game is over, so that the stored token can be deleted. */
  stop(hasEnded: boolean): void {
    clearInterval(this.timer);
    this.timer = undefined;
    this.socket?.close();
    if (hasEnded) this.options.store.remove(this.name).catch(() => undefined);
  }

  /** Requests a token and opens the socket if either is due. It runs every second, and can be called sooner. */
  maintain(): void {
    if (this.timer === undefined) return;
    const { server, session, isSeated, onChange } = this.options;
    const now = Date.now();
    if (now >= this.askAt && isSeated()) void this.obtain();
    const query = this.query();
    if (this.socket?.isClosed === false) this.socket.check();
    else if (query !== undefined && now >= this.connectAt) {
      this.connectAt = now + RETRY_MS / 2;
      this.socket = SeatSocket.open(server, query, session.index, onChange);
    }
  }

  private get name(): string {
    return `seat:${this.options.session.opening}:${this.options.player.key}`;
  }

  private use(issued: Issued): void {
    [this.issued, this.askAt] = [issued, issued.at + RENEW_MS];
  }

  private query(): string | undefined {
    const { issued } = this;
    const isFresh = issued !== undefined && Date.now() < issued.at + 1_000 * SEAT_TOKEN_SECONDS;
    return isFresh ? `?${TOKEN_PARAMETER}=${encodeURIComponent(issued.token)}` : undefined;
  }

  /** Requests a token. The request is always signed, in case the sequencer no longer accepts the current token. */
  private async obtain(): Promise<void> {
    const { server, player, session, store } = this.options;
    this.askAt = Infinity;
    let waitMs = RETRY_MS / 2;
    try {
      const until = Math.floor(Date.now() / 1_000 + this.skew + SEAT_REQUEST_SECONDS / 2);
      const asked = { index: session.index, opening: session.opening, until };
      const signature = await player.signText(seatRequestText(player.venue, asked));
      const body = JSON.stringify({ ...asked, opening: `${asked.opening}`, signature });
      const fetcher: Fetch = (url, init) => this.overHttp(url, init);
      const { status, text } = await request(fetcher, server.origin + SEATS_PATH, "POST", body);
      if (status === 404) waitMs = RENEW_MS;
      const { token, now } = JSON.parse(text) as { readonly token?: unknown; readonly now?: unknown };
      if (typeof now === "number") this.skew = now - Date.now() / 1_000;
      if (typeof token === "string" && this.timer !== undefined) {
        this.use({ token, at: Date.now() });
        store.put(this.name, `${token} ${Date.now()}`).catch(() => undefined);
        return this.maintain();
      }
    } catch {
      // The table keeps working without a new token, and the request is repeated.
    }
    this.askAt = Date.now() + waitMs;
  }

  /** Sends a request over the socket if it can carry it, and over HTTP unless the socket responds promptly. */
  private async send(url: string, init: Parameters<Fetch>[1]): Promise<Reply> {
    const answer = this.overSocket(url, init.body);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const slow = new Promise<undefined>((resolve) => (timer = setTimeout(() => resolve(undefined), SOCKET_WAIT_MS)));
    const prompt = await Promise.race([answer, slow]).finally(() => clearTimeout(timer));
    if (prompt !== undefined) return prompt;
    const overHttp = this.overHttp(url, init);
    return Promise.race([overHttp, answer.then((late) => late ?? overHttp)]);
  }

  private async overSocket(url: string, body: string | undefined): Promise<Reply | undefined> {
    if (body !== undefined) {
      const { transactions } = JSON.parse(body) as { readonly transactions: unknown };
      const response = await this.socket?.ask({ submit: transactions });
      return response?.results === undefined ? undefined : reply(200, response);
    }
    const response = await this.socket?.subscribe();
    const found = url.includes("/rollup/sessions/") ? response?.session : response?.finished;
    return found === undefined ? undefined : reply(found === null ? 404 : 200, found);
  }

  private async overHttp(url: string, init: Parameters<Fetch>[1]): Promise<Reply> {
    const [{ server }, query] = [this.options, this.query()];
    const { fetcher } = server;
    if (query === undefined) return fetcherOf(server)(url, init);
    // With the token in the URL and a plain-text body, a page on another origin needs no preflight request.
    const response = await fetcher(url + query, { ...init, headers: {} });
    if (response.status !== 403 && response.status !== 429) return response;
    if (response.status === 403) {
      // The key has lost its seat. Ask for a new token once the table shows that it has a seat again.
      this.issued = undefined;
      if (this.askAt !== Infinity) this.askAt = 0;
      this.socket?.close();
    }
    await response.text();
    return fetcherOf(server)(url, init);
  }
}
