import { channelId, type Channel, type ChannelVenue, type SignedState } from "../../../protocol/game/channel";
import { SdkError } from "../../errors";
import { firstWords, request, type Answer, type Fetch } from "../../transport/fetch";
import type { ChannelClient } from "../channelClient";
import { toWire } from "../messages/channelMessages";

const OK = 200;
const NOT_KEPT = "NOT_KEPT";

/**
 * Client of a relayer with the role `watchtower`, which answers a stale challenge with the newest state it was given.
 */
export class Watchtower {
  /** @param endpoint URL such as `https://tower.example`. */
  constructor(
    private readonly endpoint: string,
    private readonly fetcher: Fetch,
  ) {}

  /** Submits a state signed by all. Throws WATCHTOWER_REFUSED or WATCHTOWER_SILENT. */
  async keep(channel: Channel, venue: ChannelVenue, { state, signatures }: SignedState): Promise<void> {
    const { version, stake, balances, gameState } = state;
    const submission = { chainId: venue.chainId, channel, state: { version, stake, balances, gameState }, signatures };
    const answer = await this.ask("POST", "/channels", JSON.stringify(toWire(submission)));
    if (answer.status !== OK) throw refused(answer);
  }

  /**
   * Returns the newest version that it keeps, from any participant; undefined if it keeps none. A local record with an
   * older version was restored from a backup. Throws WATCHTOWER_REFUSED or WATCHTOWER_SILENT.
   */
  async newest(channel: Channel, venue: ChannelVenue): Promise<bigint | undefined> {
    const answer = await this.ask("GET", `/channels/${venue.chainId}/${channelId(channel, venue)}`);
    const { version } = fieldsOf(answer);
    if (answer.status === OK && typeof version === "string" && /^[0-9]{1,20}$/.test(version)) return BigInt(version);
    if (fieldsOf(answer).error === NOT_KEPT) return undefined;
    throw refused(answer);
  }

  private async ask(method: "GET" | "POST", path: string, body?: string): Promise<Answer> {
    try {
      return await request(this.fetcher, `${this.endpoint}${path}`, method, body);
    } catch (cause) {
      throw new SdkError("WATCHTOWER_SILENT", { context: { endpoint: this.endpoint }, cause });
    }
  }
}

/** Takes `code` and `message` from the watchtower's answer, if a watchtower answered. */
function refused(answer: Answer): SdkError {
  const { error: code, message = firstWords(answer.text) } = fieldsOf(answer);
  return new SdkError("WATCHTOWER_REFUSED", { context: { status: answer.status, code, message } });
}

function fieldsOf({ text }: Answer): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}

/**
 * Submits the newest state to a watchtower, one request at a time; states that are superseded meanwhile are skipped.
 */
export class WatchtowerFeed {
  private sending: Promise<void> | undefined;
  private sent = 0n;

  constructor(
    private readonly client: ChannelClient,
    private readonly channel: Channel,
    private readonly venue: ChannelVenue,
    private readonly tower: Watchtower,
    private readonly onError: (error: unknown) => void,
  ) {}

  /** Call it after each `agreed` event. A failure is reported to `onError`; the next call tries again. */
  push(): void {
    this.sending ??= this.send().finally(() => (this.sending = undefined));
  }

  /** Resolves when the newest state was submitted, or the attempt has failed. */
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
