import { generateSecretKey } from "nostr-tools/pure";
import { KINDS, MAX_CHAT_LENGTH, MAX_POSE, SIGHT, VOUCHER_SECONDS } from "../../protocol/nostr/nostr";
import { keyResponseSchema, cardSchema, parseJson, tagOf, visitData } from "../../protocol/nostr/nostr";
import type { KeyResponse, NostrEvent, Pose, Question, Voucher } from "../../protocol/nostr/nostr";
import type { Lock } from "../../protocol/files/scene";
import { shorten } from "../../protocol/shorten";
import { sleep } from "../sleep";
import { headerOf } from "./lock";
import { RelayError } from "./relayError";
import { relayInfo } from "./relayInfo";
import { RESPONSE_TIMEOUT_MS, RelayLink, type Delivery, type LinkHandlers } from "./relayLink";
import { VisitorTracker, type Visitor } from "./visitorTracker";

/** The number of attempts to send a request to a key server while the connection is down or rate-limited. */
const ATTEMPTS = 20;
/** The delay between those attempts, in milliseconds. */
const PAUSE_MS = 500;
/**
 * The maximum number of visitors from whom chat messages are accepted during one visit. Entries are never evicted,
 * because an evicted visitor's messages could be replayed.
 */
const MAX_HEARD = 50_000;

export interface VisitHandlers extends Pick<LinkHandlers, "connect" | "server"> {
  /** Four hex digits by which other visitors can recognize this one on later visits. */
  readonly alias?: string;
  /** Called with the full list of nearby visitors whenever any of them changes. */
  onNear(visitors: readonly Visitor[]): void;
  /** Called with each chat message from a nearby visitor. */
  onChat(from: string, text: string): void;
  onState(isConnected: boolean): void;
}

/**
 * Starts a visit to the virtual world by connecting to the Nostr relay of a site or a self-hosted mirror with a new
 * random key.
 * @param origin The origin of the site or mirror, such as `https://play.example`.
 */
export const joinRelay = (origin: string, handlers: VisitHandlers): Visit => new Visit(origin, handlers);

/**
 * One user's session in the virtual world. The user can see other visitors, and be seen by them, after the first call
 * to `move`.
 */
export class Visit {
  readonly key: string;
  private readonly link: RelayLink;
  private readonly tracker: VisitorTracker;
  /** The sequence number of the last chat message from each visitor, by key. */
  private readonly heard = new Map<string, number>();
  /** The callbacks of pending key requests, keyed by the key server's public key and the request's event ID. */
  private readonly questions = new Map<string, (response: KeyResponse | undefined) => void>();
  private lines = 0;
  private saying: Promise<unknown> = Promise.resolve();
  private pose: Pose | undefined;
  private sentPose: string | undefined;
  private throttle: ReturnType<typeof setTimeout> | undefined;
  private voucher: Voucher | undefined;
  private shown: { readonly wears?: string | undefined } | undefined;
  private sentCard = "null";
  private isClosed = false;

  constructor(
    private readonly origin: string,
    private readonly handlers: VisitHandlers,
  ) {
    this.tracker = new VisitorTracker((visitors) => handlers.onNear(visitors));
    this.link = new RelayLink(origin, generateSecretKey(), {
      connect: handlers.connect,
      server: handlers.server,
      onState: (isConnected) => this.changeState(isConnected),
      onNear: (frame) => this.tracker.update(frame),
      wants: (event) => this.wants(event),
      onEvent: (event, text) => this.take(event, text),
    });
    this.key = this.link.key;
  }

  /**
   * The lowercase address of the account that has signed a voucher for this visit, or `undefined` if there is no
   * unexpired voucher.
   */
  get account(): string | undefined {
    return this.voucher && 1_000 * this.voucher.until > Date.now() ? this.voucher.account : undefined;
  }

  /**
   * Sets the visitor's pose, rounded to two decimal places. The pose is sent at most ten times per second, and only if
   * it has changed.
   */
  move(pose: Pose): void {
    const fit = (part: number) => Math.round(100 * Math.max(-MAX_POSE, Math.min(MAX_POSE, part || 0))) / 100;
    this.pose = [fit(pose[0]), fit(pose[1]), fit(pose[2]), fit(pose[3])];
    if (this.throttle === undefined) this.sendChanges();
  }

  /**
   * Sends a chat message to each nearby visitor.
   * @returns The number of recipients for whom the Nostr relay accepted the message.
   * @throws `BAD_TEXT` if the text is empty or too long.
   */
  async say(text: string): Promise<number> {
    if (text.length === 0 || text.length > MAX_CHAT_LENGTH) throw new RelayError("BAD_TEXT");
    const line = ["n", `${++this.lines}`];
    const receivers = this.tracker.keys();
    const deliveries: Promise<Delivery>[] = [];
    this.saying = this.saying.then(async () => {
      for (const key of receivers) {
        deliveries.push(this.link.publish(this.link.seal(KINDS.chat, key, text, line)));
        // Yield after each signature, because signing all copies at once would stall rendering.
        await sleep(0);
      }
    });
    await this.saying;
    return (await Promise.all(deliveries)).filter((delivery) => delivery === "taken").length;
  }

  /**
   * Requests an account's signature on a voucher, which lets this visit's key represent the account for one day. It
   * does nothing if the account already has a valid voucher for this visit. The voucher is not shown to other visitors
   * until `show` is called.
   * @throws `NOSTR_RELAY_UNAVAILABLE` if the Nostr relay does not respond, or any error of `sign`.
   */
  async vouch(account: string, sign: (data: ReturnType<typeof visitData>) => Promise<string>): Promise<void> {
    if (this.account === account.toLowerCase()) return;
    const { chainId, assets } = await relayInfo(this.origin);
    const terms = { chainId, assets, until: Math.floor(Date.now() / 1_000) + VOUCHER_SECONDS };
    this.voucher = { ...terms, account: account.toLowerCase(), signature: await sign(visitData(this.key, terms)) };
    this.show(this.shown);
  }

  /**
   * Shows the account from `vouch` to other visitors, optionally with the ID of an item that it wears. Pass `undefined`
   * to hide both.
   */
  show(shown: { readonly wears?: string | undefined } | undefined): void {
    this.shown = shown;
    if (this.throttle === undefined) this.sendChanges();
  }

  /**
   * Requests the decryption key of a locked file from the lock's key server. Pass the result to `unlockFile`.
   * @throws `RelayError` if the visit has no voucher, or if the key server rejects the request or does not respond.
   */
  async keyOf({ item, keyServer }: Lock, file: Uint8Array): Promise<string> {
    const { voucher } = this;
    if (voucher === undefined) throw new RelayError("NOT_VOUCHED");
    const response = await this.ask(keyServer, { header: headerOf(file), item, voucher });
    if (response?.key === undefined) throw new RelayError(response?.error ?? "KEY_SERVER_UNAVAILABLE");
    return response.key;
  }

  close(): void {
    this.isClosed = true;
    clearTimeout(this.throttle);
    this.link.close();
    this.tracker.clear();
    for (const settle of this.questions.values()) settle(undefined);
  }

  private changeState(isConnected: boolean): void {
    this.sentPose = undefined;
    this.sentCard = "null";
    if (isConnected) this.sendChanges();
    else this.tracker.update(["NEAR", [], []]);
    this.handlers.onState(isConnected);
  }

  private sendChanges(): void {
    clearTimeout(this.throttle);
    this.throttle = undefined;
    if (!this.link.isConnected) return;
    const { alias } = this.handlers;
    const { shown, voucher } = this;
    const own = shown && voucher ? { alias, voucher, ...shown } : alias && { alias };
    const card = cardSchema.safeParse(own).data ?? null;
    const poseText = this.pose?.join();
    const cardText = JSON.stringify(card);
    if (poseText === this.sentPose && cardText === this.sentCard) return;
    if (cardText !== this.sentCard) this.link.send("SHOW", card);
    if (poseText !== this.sentPose) this.link.send("POSE", this.pose);
    this.sentPose = poseText;
    this.sentCard = cardText;
    this.throttle = setTimeout(() => this.sendChanges(), SIGHT.tickMs);
  }

  private wants(event: NostrEvent): boolean {
    const { kind, pubkey } = event;
    if (kind === KINDS.response) return this.questions.has(pubkey + tagOf(event, "e"));
    const last = this.heard.get(pubkey) ?? (this.heard.size < MAX_HEARD ? 0 : Infinity);
    return kind === KINDS.chat && this.tracker.keys().includes(pubkey) && Number(tagOf(event, "n")) > last;
  }

  private take(event: NostrEvent, text: string): void {
    if (event.kind === KINDS.response) {
      return this.questions.get(event.pubkey + tagOf(event, "e"))?.(parseJson(keyResponseSchema, text));
    }
    this.heard.set(event.pubkey, Number(tagOf(event, "n")));
    this.handlers.onChat(event.pubkey, shorten(text, MAX_CHAT_LENGTH));
  }

  /** Sends a request to a key server through the Nostr relay. Returns the response, or `undefined` if none arrives. */
  private async ask(keyServer: string, question: Question): Promise<KeyResponse | undefined> {
    const event = this.link.seal(KINDS.question, keyServer, JSON.stringify(question));
    if (event === undefined) return undefined;
    const response = new Promise<KeyResponse | undefined>((resolve) =>
      this.questions.set(keyServer + event.id, resolve),
    );
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
      for (let attempt = 0; attempt < ATTEMPTS && !this.isClosed; attempt++) {
        const delivery = await this.link.publish(event);
        if (delivery === "taken") {
          return await Promise.race([
            response,
            new Promise<undefined>((end) => {
              timer = setTimeout(() => end(undefined), RESPONSE_TIMEOUT_MS);
            }),
          ]);
        }
        if (delivery === "lost" && this.link.isConnected) break;
        await sleep(PAUSE_MS);
      }
      return undefined;
    } finally {
      clearTimeout(timer);
      this.questions.delete(keyServer + event.id);
    }
  }
}
