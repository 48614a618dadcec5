import { keccak256 } from "ethers";
import { NAMES } from "../../protocol/abi/names";
import type { NameRequest, SponsorNames } from "../../protocol/api/siteNetwork";
import { nodeOf, outlineOf } from "../../protocol/names";
import { ReadCache } from "../../runtime/chain/readCache";
import { ContractRevert } from "../../runtime/errors";
import { HttpError, notFound } from "../../runtime/http/httpError";
import { Mutex } from "../../sdk/mutex";
import { UNAFFORDABLE, succeeded } from "./sponsorAccount";
import { settleAll, shareOf, type Requester, type SponsorDeps } from "./sponsorDeps";

/**
 * Gas that is charged to the budget for one name, which is also the highest estimate that the sponsor accepts. The cap
 * is needed because verifying a contract account's consent runs code that the player controls.
 */
const GAS = 300_000n;
const AT_ONCE = 8;
/** Time for which the sponsor's ownership of the domain is cached, because anyone can trigger the lookup. */
const HELD_MS = 60_000;
/** Time for which any other outcome of that lookup is cached. */
const NOT_HELD_MS = 5_000;
/**
 * Reserved labels with which a player could impersonate the site's operator. They are compared by outline, which also
 * matches look-alike spellings.
 */
const RESERVED = ["admin", "help", "moderator", "official", "operator", "sponsor", "staff", "support"].map(outlineOf);

const hasName = (): HttpError =>
  new HttpError(409, "HAS_NAME", "This player already has a name or a pending name request.");
const taken = (): HttpError => new HttpError(409, "NAME_TAKEN", "This name is taken. Choose another one.");

/**
 * Registers a free name under the site's domain for any player who has no primary name. The sponsor pays the gas. Only
 * the budget limits how many names one person takes. A thief of the sponsor's key gets the domain, but not the names
 * that were already given out.
 */
export class FreeNames {
  private readonly mutex = new Mutex();
  private heldUntil = -Infinity;
  private readonly holder: ReadCache<string>;

  constructor(private readonly deps: Pick<SponsorDeps, "config" | "db" | "budget" | "account" | "clock" | "log">) {
    this.holder = new ReadCache(NOT_HELD_MS, deps.clock);
  }

  /** Returns the site's domain if the sponsor currently owns it, and an empty object otherwise. */
  async offer(signal: AbortSignal): Promise<SponsorNames> {
    const { account, config, clock } = this.deps;
    const { domain, names } = config;
    if (domain === undefined || names === undefined) return {};
    if (clock.monotonic() < this.heldUntil) return { domain };
    const holder = await this.holder.get(domain, () =>
      account.forVisitor(undefined).view(NAMES, names, "addr", [nodeOf(`${domain}.cos`)], signal),
    );
    if (holder.toLowerCase() !== account.address.toLowerCase()) return {};
    this.heldUntil = clock.monotonic() + HELD_MS;
    return { domain };
  }

  /**
   * Queues a name for registration, and charges its gas to the daily limit of the client's IP address.
   *
   * Throws NO_DOMAIN, HAS_NAME, NAME_TAKEN, BAD_CONSENT, SPONSOR_BALANCE_LOW, RATE_LIMITED, or the errors of
   * `Budget.demand`.
   */
  async request(
    { label, address, deadline, consent }: NameRequest,
    requester: Requester,
    signal: AbortSignal,
  ): Promise<void> {
    const { account, config, budget } = this.deps;
    const client = shareOf(requester);
    const cost = await account.costOf(GAS, signal);
    await budget.demand("names", client, cost);
    const { domain } = await this.offer(signal);
    const owner = address.toLowerCase();
    const { names } = config;
    if (domain === undefined || names === undefined) {
      throw notFound("NO_DOMAIN", "This site does not offer free names.");
    }
    if (RESERVED.includes(outlineOf(label))) throw taken();
    if ((await account.spare(signal)) < cost) {
      throw new HttpError(
        503,
        "SPONSOR_BALANCE_LOW",
        "The sponsor's balance is too low to pay for gas. Contact the site's operator.",
      );
    }
    const data = NAMES.encodeFunctionData("give", [nodeOf(`${domain}.cos`), label, owner, deadline, consent]);
    const chain = account.forVisitor(requester);
    const gas = await chain.estimate({ to: names, data }, signal).catch((error: unknown) => {
      if (!(error instanceof ContractRevert)) throw error;
      if (error.data.startsWith(NAMES.getError("NameTaken").selector)) throw taken();
    });
    if (gas === undefined || gas > GAS) {
      throw new HttpError(
        400,
        "BAD_CONSENT",
        "The consent must be the address's signature for this name, and its deadline must not have passed.",
      );
    }
    // Check the queue before the chain, because a queued name is deleted once its registration is mined.
    const waiting = await this.promisedTo(owner);
    if (waiting === label) return;
    if (waiting !== undefined || (await chain.view(NAMES, names, "primaryOf", [owner], signal)) !== "") throw hasName();
    // Without the mutex, concurrent requests would all pass the same budget check.
    await this.mutex.runExclusive(() => this.promise({ owner, label, data }, client, cost));
  }

  private async promise(
    nameRequest: Record<"owner" | "label" | "data", string>,
    client: string,
    cost: bigint,
  ): Promise<void> {
    const { db, budget, clock } = this.deps;
    await budget.demand("names", client, cost);
    const added = await db
      .insertInto("sponsor_names")
      .values({ ...nameRequest, asked_at: BigInt(clock.now()) })
      .onConflict((each) => each.doNothing())
      .returning("owner")
      .executeTakeFirst();
    if (added !== undefined) return budget.spend("names", client, cost);
    const waiting = await this.promisedTo(nameRequest.owner);
    if (waiting !== nameRequest.label) throw waiting === undefined ? taken() : hasName();
  }

  /** Returns the label that is queued for registration to an owner, if any. */
  private async promisedTo(owner: string): Promise<string | undefined> {
    const rows = this.deps.db.selectFrom("sponsor_names").select("label");
    return (await rows.where("owner", "=", owner).executeTakeFirst())?.label;
  }

  /**
   * Sends the queued registrations. One that reverts is not retried, because the budget was charged for only one
   * attempt.
   */
  async step(signal: AbortSignal): Promise<void> {
    const { db, account, config, log } = this.deps;
    const { names } = config;
    if (names === undefined) return;
    const rows = await db.selectFrom("sponsor_names").selectAll().orderBy("asked_at").limit(AT_ONCE).execute();
    const sending = rows.map(async ({ owner, label, data }) => {
      const sent = await account.send(`name ${keccak256(data)}`, { to: names, data, maxGas: GAS }, signal);
      if (sent === UNAFFORDABLE) return;
      await db.deleteFrom("sponsor_names").where("owner", "=", owner).execute();
      log.info({ owner, label }, succeeded(sent) ? "name registered" : "name registration rejected by the contract");
    });
    await settleAll(sending);
  }
}
