import { linkSync, mkdirSync, rmSync, writeFileSync, existsSync } from "node:fs";
import { dirname } from "node:path";
import { LRUCache } from "lru-cache";
import { generateSecretKey } from "nostr-tools/pure";
import {
  KINDS,
  parseJson,
  questionSchema,
  type KeyResponse,
  type Question,
  type NostrEvent,
} from "../../protocol/nostr/nostr";
import { callerNamed, type Caller } from "../../runtime/chain/endpoints/visitorRpc";
import { joinRead } from "../../runtime/chain/readCache";
import { configError } from "../../runtime/config/settings";
import { serviceFetch } from "../../runtime/http/fetchFor";
import { RateLimit } from "../../runtime/http/rateLimit";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { openHeader } from "../../sdk/nostr/lock";
import { RelayLink, type LinkHandlers } from "../../sdk/nostr/relayLink";
import { vouchesFor } from "../../sdk/nostr/voucher";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { fileProblem } from "../../sdk/store/userFile";
import type { Holdings } from "./holdings";
import type { NostrConfig } from "./nostrConfig";
import { readHexSecret } from "../../runtime/secrets/secretFile";

const CACHE_SIZE = 10_000;
/**
 * Time for which a successful ticket ownership check is cached. Caching helps because a parcel may have many locked
 * files.
 */
const HELD_MS = 30_000;

/**
 * Hands out the decryption keys of locked files to visitors who own the required ticket item. Its only persistent state
 * is its secret key.
 */
export class KeyServer {
  private readonly responded = new LRUCache<string, true>({ max: CACHE_SIZE });
  private readonly holders = new LRUCache<string, Promise<boolean>>({ max: CACHE_SIZE, ttl: HELD_MS });
  private readonly warnings: RateLimit;

  constructor(
    private readonly secret: Uint8Array,
    private readonly realm: Pick<NostrConfig, "chainId" | "assets">,
    private readonly deps: { readonly holdings: Holdings; readonly clock: Clock; readonly log: Log },
  ) {
    this.warnings = new RateLimit(0.1, 1, deps.clock);
  }

  /**
   * Connects to a Nostr relay and responds to its visitors' key requests until the returned link is closed.
   * @param callerOf Returns the client behind a visitor's key. Only the relay knows it, so by default all visitors of a
   *   relay count as one client.
   */
  join(origin: string, connect: LinkHandlers["connect"], callerOf?: (key: string) => Caller): RelayLink {
    const answer = async ({ id, pubkey }: NostrEvent, text: string): Promise<void> => {
      this.responded.set(id, true);
      const question = parseJson(questionSchema, text);
      if (question === undefined) return;
      const caller = callerOf?.(pubkey) ?? callerNamed(origin);
      const response = JSON.stringify(await this.respond(pubkey, question, caller));
      await link.publish(link.seal(KINDS.response, pubkey, response, ["e", id]));
    };
    const link: RelayLink = new RelayLink(origin, this.secret, {
      connect,
      // Like the socket, the request for a client token uses no proxy.
      server: { origin, fetcher: serviceFetch },
      onState: (isUp) =>
        this.deps.log.info({ relay: origin }, isUp ? "key server connected" : "key server disconnected"),
      wants: ({ kind, id }) => kind === KINDS.question && !this.responded.has(id),
      onEvent: (event, text) =>
        void answer(event, text).catch((error: unknown) => this.deps.log.info({ error }, "key request not answered")),
    });
    return link;
  }

  private async respond(visitor: string, { header, item, voucher }: Question, caller: Caller): Promise<KeyResponse> {
    const { chainId, assets } = this.realm;
    const isForHere = voucher.chainId === chainId && voucher.assets.toLowerCase() === assets.toLowerCase();
    if (!isForHere || !vouchesFor(voucher, visitor, this.deps.clock.now())) return { error: "NOT_VOUCHED" };
    // The item must match the lock, because anyone can write a scene, and NOT_HELD leads a visitor to buy its item.
    const lock = openHeader(header, this.secret);
    if (lock === undefined || `${lock.item}` !== item) return { error: "BAD_LOCK" };
    const claim = `${voucher.account.toLowerCase()} ${lock.item}`;
    const read = () => this.deps.holdings.holds(voucher.account, lock.item, caller);
    const known = this.holders.get(claim);
    const holds = known === undefined ? read() : joinRead(known, read);
    if (known === undefined) this.holders.set(claim, holds);
    const isHeld = await holds.catch((error: unknown) => {
      if (this.warnings.allows("")) this.deps.log.warn({ error }, "failed to check ticket");
      return undefined;
    });
    if (isHeld === true) return { key: lock.key };
    // Do not cache a negative result, because the visitor may buy the ticket a moment later.
    this.holders.delete(claim);
    return { error: isHeld === false ? "NOT_HELD" : "RPC_UNAVAILABLE" };
  }
}

/**
 * Reads the key server's secret key, generating it first if the file does not exist. Throws CONFIG_INVALID if the file
 * is unreadable or malformed.
 */
export function loadKeyServerKey(path: string): Uint8Array {
  try {
    if (!existsSync(path)) makeKeyServerKey(path);
  } catch (cause) {
    throw configError([`nostr.keyFile: ${path} cannot be created. Check the permissions of its folder.`], cause);
  }
  try {
    return Buffer.from(readHexSecret(path), "hex");
  } catch (cause) {
    const remedy = "Locked files need this key, so restore it from a backup if it is damaged.";
    throw configError([`nostr.keyFile: ${path}: ${fileProblem(cause)} ${remedy}`], cause);
  }
}

/**
 * Generates the secret key file atomically. It never overwrites a file that another process created in the meantime.
 */
function makeKeyServerKey(path: string): void {
  const secret = Buffer.from(generateSecretKey()).toString("hex");
  const draft = `${path}.${crypto.randomUUID()}`;
  keepOutOfGit(path);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(draft, `${secret}\n`, { mode: 0o600, flush: true });
  try {
    linkSync(draft, path);
  } catch (error) {
    if (!existsSync(path)) throw error;
  } finally {
    rmSync(draft);
  }
}
