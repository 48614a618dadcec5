import { createHmac, randomBytes, randomUUID, timingSafeEqual } from "node:crypto";
import { verifyMessage } from "ethers";
import {
  ACR,
  PROOF_SECONDS,
  demandsKey,
  loginMessage,
  type AccountLogins,
  type Greeting,
  type LogEntry,
  type Proof,
  type ProviderResponse,
  type ProviderName,
} from "../../protocol/api/identity";
import { DAY_SECONDS } from "../../protocol/durations";
import { recipientOf } from "../../protocol/game/redirects";
import type { Client } from "../../runtime/http/client";
import { subscriberOf } from "../../runtime/http/clientIp";
import { HttpError } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { OpenIdProvider } from "./openIdProvider";
import type { Records } from "./records";
import type { Secrets } from "./secrets";
import type { Upstreams } from "./upstreams";

const LOG_SECONDS = 90 * DAY_SECONDS;
/** A binding (the link between an account and a Google or Apple login) expires after being unused for this long. */
const BINDING_SECONDS = 730 * DAY_SECONDS;
/** Maximum number of entries in an account's audit log. */
const MAX_ENTRIES = 500;
/** Length in hex digits of each half of a nonce. The first half is random, and the second is an HMAC. */
const HALF_NONCE = 32;

export interface LoginDeps {
  readonly origin: string;
  readonly chainId: number;
  readonly provider: OpenIdProvider;
  readonly upstreams: Upstreams;
  readonly records: Records;
  readonly secrets: Secrets;
  readonly clock: Pick<Clock, "now">;
}

/** A change that an account's owner requests. */
export interface AccountChange {
  /** ID of the login to revoke. */
  readonly end?: string | undefined;
  readonly bind?: ProviderResponse | undefined;
  readonly unbind?: ProviderName | undefined;
}

interface Binding {
  readonly provider: ProviderName;
}

/**
 * Manages the logins, linked provider accounts (bindings) and audit logs of one origin. In all methods, `visitor` is
 * the sender of the request.
 */
export class Logins {
  constructor(private readonly deps: LoginDeps) {}

  /**
   * Creates a challenge for the player to sign. If a game's authorization request is given, it is validated too.
   * Nothing is stored.
   */
  async greet(visitor: Client, query?: string): Promise<Greeting> {
    const rejection = query === undefined ? undefined : await this.deps.provider.authorize(visitor, query);
    const issuedAt = this.seconds();
    const nonce = this.nonceOf(randomBytes(HALF_NONCE / 2).toString("hex"), issuedAt);
    return { nonce, issuedAt, providers: this.deps.upstreams.names, rejection };
  }

  /**
   * Logs a player in with a signed challenge, which can be used only once.
   * @returns The URL that redirects the player back to the game.
   * @throws `BAD_PROOF` if the signature is invalid, expired or already used.
   */
  async byKey(visitor: Client, query: string, proof: Proof): Promise<string> {
    const address = this.signerOf(proof, query);
    if (!(await this.deps.records.put("UsedNonce", proof.nonce, {}, { seconds: 2 * PROOF_SECONDS, isNew: true }))) {
      throw badProof();
    }
    return this.logIn(visitor, query, address);
  }

  /**
   * Logs a player in with a linked Google or Apple account.
   * @returns The URL that redirects the player back to the game.
   * @throws `KEY_NEEDED` if the game requires a login with the account's key.
   * @throws `NOT_BOUND` if the provider account is not linked.
   */
  async byProvider(visitor: Client, query: string, response: ProviderResponse): Promise<string> {
    const { records, upstreams } = this.deps;
    if (demandsKey(query)) {
      throw new HttpError(400, "KEY_NEEDED", "This game requires you to sign in with the account's key.");
    }
    const [binding] = await records.find<Binding>("Binding", "id", this.mac(await upstreams.finish(response)));
    if (binding === undefined) {
      throw new HttpError(
        400,
        "NOT_BOUND",
        "This login is not linked to an account. Link it on the account page first.",
      );
    }
    await records.renew("Binding", binding.id, BINDING_SECONDS);
    return this.logIn(visitor, query, binding.owner, response.provider);
  }

  /**
   * Applies the requested changes to the signer's account, and returns its logins, linked providers and audit log. The
   * signature can be reused until it expires.
   * @throws `BAD_PROOF` if the signature is invalid or expired.
   */
  async account(visitor: Client, proof: Proof, { end, bind, unbind }: AccountChange): Promise<AccountLogins> {
    const owner = this.signerOf(proof);
    const { records } = this.deps;
    const grants = () => records.find<{ readonly clientId: string; readonly iat: number }>("Grant", "owner", owner);
    const bindings = () => records.find<Binding>("Binding", "owner", owner);
    for (const { id, payload } of (await grants()).filter((grant) => grant.id === end)) {
      await records.remove("Grant", "id", id);
      await this.note(visitor, owner, { event: "ended", game: Number(payload.clientId) });
    }
    for (const { id } of (await bindings()).filter(({ payload }) => payload.provider === unbind)) {
      await records.remove("Binding", "id", id);
      await this.note(visitor, owner, { event: "unbound", provider: unbind });
    }
    if (bind !== undefined) {
      const subject = this.mac(await this.deps.upstreams.finish(bind));
      const { provider } = bind;
      const hasOne = (await bindings()).some(({ payload }) => payload.provider === provider);
      const terms = { seconds: BINDING_SECONDS, owner, isNew: true };
      if (hasOne || !(await records.put("Binding", subject, { provider }, terms))) {
        throw new HttpError(409, "ALREADY_BOUND", "One of the two accounts is already linked. Unlink it first.");
      }
      await this.note(visitor, owner, { event: "bound", provider });
    }
    return {
      logins: (await grants()).map(({ id, payload }) => ({ id, game: Number(payload.clientId), at: payload.iat })),
      bindings: (await bindings()).map(({ payload }) => payload.provider),
      log: (await records.find<LogEntry>("Log", "owner", owner)).map(({ payload }) => payload),
    };
  }

  private async logIn(visitor: Client, query: string, accountId: string, provider?: ProviderName): Promise<string> {
    const acr = provider === undefined ? ACR.key : ACR.bound;
    const redirect = await this.deps.provider.authorize(visitor, query, { accountId, acr });
    if (redirect === undefined) throw new HttpError(503, "IDENTITY_UNAVAILABLE", "The login failed. Try again.");
    if (new URL(redirect).searchParams.has("code")) {
      const asked = new URLSearchParams(query);
      const game = Number(asked.get("client_id"));
      const origin = recipientOf(`${asked.get("redirect_uri")}`);
      await this.note(visitor, accountId, { event: "login", game, origin, provider });
    }
    return redirect;
  }

  private async note(visitor: Client, owner: string, entry: Omit<LogEntry, "at">): Promise<void> {
    const { records } = this.deps;
    const writer = this.mac(`writer ${subscriberOf(visitor.address)}`).slice(0, 8);
    await records.put("Log", randomUUID(), { at: this.seconds(), ...entry }, { seconds: LOG_SECONDS, owner, writer });
    for (const { id } of (await records.find("Log", "owner", owner)).slice(MAX_ENTRIES)) {
      await records.remove("Log", "id", id);
    }
  }

  /**
   * Verifies that a proof has not expired and was signed for this origin and this request. Returns the signer's
   * address.
   */
  private signerOf(proof: Proof, query?: string): string {
    const { nonce, issuedAt, address, signature } = proof;
    try {
      const expected = this.nonceOf(nonce.slice(0, HALF_NONCE), issuedAt);
      const isFresh =
        timingSafeEqual(Buffer.from(nonce), Buffer.from(expected)) && this.seconds() < issuedAt + PROOF_SECONDS;
      if (isFresh && verifyMessage(loginMessage(this.deps, proof, query), signature) === address) return address;
    } catch {
      // The nonce, request or signature is malformed, which is reported as a bad proof below.
    }
    throw badProof();
  }

  private nonceOf(random: string, issuedAt: number): string {
    return random + this.mac(`nonce ${this.deps.origin} ${random} ${issuedAt}`).slice(0, HALF_NONCE);
  }

  private mac(text: string): string {
    return createHmac("sha256", this.deps.secrets.mac).update(text).digest("hex");
  }

  private seconds(): number {
    return Math.floor(this.deps.clock.now() / 1_000);
  }
}

const badProof = (): HttpError =>
  new HttpError(
    400,
    "BAD_PROOF",
    "The signature is from another account, was already used, or has expired. Sign a new challenge.",
  );
