import { createHmac, randomInt } from "node:crypto";
import { createChallenge, verifySolution, type Challenge } from "altcha-lib";
import { deriveKey } from "altcha-lib/algorithms/pbkdf2";
import { LRUCache } from "lru-cache";
import { CHALLENGE_SECONDS, CLIENT_SUBJECT, CLIENT_TOKEN_SECONDS, type TokenSolution } from "../../protocol/api/tokens";
import { DAY_SECONDS } from "../../protocol/durations";
import type { Client } from "../../runtime/http/client";
import { subscriberOf } from "../../runtime/http/clientIp";
import { HttpError, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import { Tokens } from "../../runtime/http/tokens";
import type { Clock } from "../../runtime/ports";
import type { WebConfig } from "./webConfig";

/** PBKDF2 iterations of one attempt. Issuing a challenge costs the server one attempt, and verifying it costs none. */
const ITERATIONS = 1_000;
/** The factor by which challenges get harder once an IP address has bought its daily number of tokens. */
const HARDER = 10;
/** The time in which an IP address may request as many challenges as it may buy easy tokens in a day. */
const REFILL_SECONDS = 200;
/** Challenges that are issued to all clients together, as a rate per second and a burst size. */
const TOTAL_RATE = [250, 1_000] as const;
/** Maximum number of purchases that are remembered. The least recently active address is forgotten first. */
const MAX_PURCHASES = 200_000;

type Buyer = Pick<Client, "address">;

/** The fields that the server adds to a challenge. `issuedAt` is in Unix seconds. */
type Terms = { readonly issuedAt: number; readonly isHard: boolean };

const rejected = (reason: string): HttpError =>
  new HttpError(400, "CHALLENGE_REJECTED", `${reason} Request a new challenge.`);

/** Sells client tokens for a proof of work. */
export class TokenIssuer {
  private readonly tokens: Tokens;
  private readonly addressRate: RateLimit;
  private readonly totalRate: RateLimit;
  /** The nonces of the easy challenges that were redeemed, by UTC day and IP address. */
  private readonly purchases = new LRUCache<string, ReadonlySet<string>>({
    maxSize: MAX_PURCHASES,
    sizeCalculation: ({ size }) => size,
  });

  constructor(
    private readonly secret: string,
    private readonly settings: Pick<WebConfig, "tokenDifficulty" | "tokensPerIp">,
    private readonly clock: Pick<Clock, "now" | "monotonic">,
  ) {
    this.tokens = new Tokens(secret, clock);
    this.addressRate = new RateLimit(settings.tokensPerIp / REFILL_SECONDS, settings.tokensPerIp, clock);
    this.totalRate = new RateLimit(...TOTAL_RATE, clock);
  }

  /**
   * Creates a challenge that only the buyer's IP address can redeem.
   * @throws RATE_LIMITED
   */
  async challenge(buyer: Buyer): Promise<Challenge> {
    const address = subscriberOf(buyer.address);
    if (!this.addressRate.allows(`challenge ${address}`) || !this.totalRate.allows("")) throw rateLimited();
    const { tokenDifficulty, tokensPerIp } = this.settings;
    const isHard = (this.purchases.get(this.todayAt(address))?.size ?? 0) >= tokensPerIp;
    return createChallenge({
      algorithm: "PBKDF2/SHA-256",
      cost: ITERATIONS,
      deriveKey,
      ...this.keysFor(address),
      counter: randomInt(2 * tokenDifficulty * (isHard ? HARDER : 1)),
      data: { issuedAt: this.seconds, isHard } satisfies Terms,
    });
  }

  /**
   * Returns the token that a solution buys, and its remaining lifetime in seconds. The token's subject and expiry
   * depend only on the challenge, so submitting a solution again gains nothing.
   * @throws RATE_LIMITED or CHALLENGE_REJECTED
   */
  async redeem(buyer: Buyer, challenge: Challenge & { parameters: { data: Terms } }, solution: TokenSolution) {
    const address = subscriberOf(buyer.address);
    if (!this.addressRate.allows(`solution ${address}`)) throw rateLimited();
    const { verified } = await verifySolution({ challenge, solution, deriveKey, ...this.keysFor(address) });
    if (!verified) throw rejected("The solution is wrong, or the challenge was issued to another IP address.");
    const { nonce, data } = challenge.parameters;
    const age = this.seconds - data.issuedAt;
    if (age > CHALLENGE_SECONDS) throw rejected("The challenge has expired.");
    if (!data.isHard) this.countEasy(address, nonce);
    const expiresIn = CLIENT_TOKEN_SECONDS - age;
    return { token: this.tokens.issue(CLIENT_SUBJECT + nonce, expiresIn), expiresIn };
  }

  /**
   * Counts an easy challenge when it is redeemed, and not when it is issued. Collecting challenges in advance then
   * gains nothing, and nobody can make a neighbor's challenges harder without doing the work.
   */
  private countEasy(address: string, nonce: string): void {
    const key = this.todayAt(address);
    const nonces = new Set(this.purchases.get(key)).add(nonce);
    if (nonces.size > this.settings.tokensPerIp) throw rejected("Your IP address now needs a harder challenge.");
    this.purchases.set(key, nonces);
  }

  /** Derives the keys that sign an address's challenges. They differ from each other and from the key of the tokens. */
  private keysFor(address: string) {
    const derive = (use: string): string => createHmac("sha256", this.secret).update(`${use} ${address}`).digest("hex");
    return { hmacSignatureSecret: derive("challenge"), hmacKeySignatureSecret: derive("solution") };
  }

  private todayAt(address: string): string {
    return `${Math.floor(this.seconds / DAY_SECONDS)} ${address}`;
  }

  private get seconds(): number {
    return Math.floor(this.clock.now() / 1_000);
  }
}
