import { channelId, type Channel, type ChannelVenue, type SignedState } from "../../protocol/game/channel";
import { SdkError } from "../errors";
import { excerpt, request, type FetchResponse, type Fetch } from "../transport/fetch";
import type { ChannelClient } from "./channelClient";
import { toWire } from "./messages/channelMessages";

const OK = 200;
const STATE_NOT_FOUND = "STATE_NOT_FOUND";

/**
 * A client for a watchtower, which is a relayer with the `watchtower` role. If a peer starts a dispute with an outdated
 * state while you are offline, the watchtower submits the latest state that it was given. It does not make moves.
 */
export class Watchtower {
  /**
   * Creates a client.
   *
   * @param baseUrl The URL of the watchtower, such as `https://tower.example`.
   * @param fetcher The function that sends HTTP requests, usually the global `fetch`.
   */
  constructor(
    private readonly baseUrl: string,
    private readonly fetcher: Fetch,
  ) {}

  /**
   * Uploads a state that all participants have signed. `WatchtowerFeed` keeps the watchtower up to date for you.
   *
   * @throws `WATCHTOWER_REJECTED` if the watchtower rejects the state, or `WATCHTOWER_UNAVAILABLE` if it is unavailable.
   */
  async keep(channel: Channel, venue: ChannelVenue, { state, signatures }: SignedState): Promise<void> {
    const { version, stake, balances, gameState } = state;
    const submission = { chainId: venue.chainId, channel, state: { version, stake, balances, gameState }, signatures };
    const response = await this.ask("POST", "/channels", JSON.stringify(toWire(submission)));
    if (response.status !== OK) throw rejected(response);
  }

  /**
   * Returns the latest version that the watchtower has received from any participant, or `undefined` if it has none. If
   * your stored channel state has a lower version, it may have been restored from an old backup.
   *
   * @throws `WATCHTOWER_REJECTED` if the watchtower returns an error, or `WATCHTOWER_UNAVAILABLE` if it is unavailable.
   */
  async newest(channel: Channel, venue: ChannelVenue): Promise<bigint | undefined> {
    const response = await this.ask("GET", `/channels/${venue.chainId}/${channelId(channel, venue)}`);
    const { version } = fieldsOf(response);
    if (response.status === OK && typeof version === "string" && /^[0-9]{1,20}$/.test(version)) return BigInt(version);
    if (fieldsOf(response).error === STATE_NOT_FOUND) return undefined;
    throw rejected(response);
  }

  private async ask(method: "GET" | "POST", path: string, body?: string): Promise<FetchResponse> {
    try {
      return await request(this.fetcher, `${this.baseUrl}${path}`, method, body);
    } catch (cause) {
      throw new SdkError("WATCHTOWER_UNAVAILABLE", { context: { baseUrl: this.baseUrl }, cause });
    }
  }
}

/**
 * Creates a `WATCHTOWER_REJECTED` error with the `code` and `message` of the response. If the response is not a
 * watchtower's JSON error, an excerpt of its body is used as the message.
 */
function rejected(response: FetchResponse): SdkError {
  const { error: code, message = excerpt(response.text) } = fieldsOf(response);
  return new SdkError("WATCHTOWER_REJECTED", { context: { status: response.status, code, message } });
}

function fieldsOf({ text }: FetchResponse): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}

/**
 * Uploads a channel's latest agreed state to a watchtower. It sends one request at a time, and skips states that are
 * superseded while a request is in flight.
 *
 * @example
 * ```ts
 * const tower = new Watchtower("https://tower.example", fetch);
 * const feed = new WatchtowerFeed(client, channel, venue, tower, console.error);
 * feed.push(); // Call this from `onEvent` for every `agreed` event.
 * ```
 */
export class WatchtowerFeed {
  private sending: Promise<void> | undefined;
  private sent = 0n;

  /**
   * Creates a feed. Nothing is uploaded until `push` or `flush` is called.
   *
   * @param onError Called when an upload fails.
   */
  constructor(
    private readonly client: ChannelClient,
    private readonly channel: Channel,
    private readonly venue: ChannelVenue,
    private readonly tower: Watchtower,
    private readonly onError: (error: unknown) => void,
  ) {}

  /**
   * Starts uploading the latest state in the background. Call it after each `agreed` event. A failure is reported to
   * `onError`, and the next call tries again.
   */
  push(): void {
    this.sending ??= this.send().finally(() => {
      this.sending = undefined;
    });
  }

  /** Like `push`, but waits until the upload has finished. It also resolves if the upload fails. */
  async flush(): Promise<void> {
    this.push();
    await this.sending;
  }

  private async send(): Promise<void> {
    while (this.client.state.version > this.sent) {
      const { agreed } = this.client;
      try {
        await this.tower.keep(this.channel, this.venue, agreed);
        this.sent = agreed.state.version;
      } catch (error) {
        this.onError(error);
        return;
      }
    }
  }
}
