import type { Card, Pose } from "../../protocol/nostr/nostr";
import { sleep } from "../sleep";
import { allowance } from "./allowance";
import type { Near } from "./relayLink";
import { vouchesFor } from "./voucher";

/** The maximum number of vouchers to verify per five seconds. */
const MAX_CHECKS = 200;
/** The maximum number of verification results to cache. */
const MAX_VERDICTS = 1_000;
const LATER_MS = 1_000;

/** A nearby visitor of the virtual world. */
export interface Visitor {
  readonly key: string;
  readonly pose: Pose;
  /** The four hex digits that the visitor goes by. Anyone can choose any alias. */
  readonly alias?: string;
  /**
   * The visitor's account address in lowercase. It is set only if that account has signed a valid voucher for the
   * visitor's key.
   */
  readonly account?: string;
  /** The ID of the item that the visitor claims to wear. Use `wornUri` to check that the account owns it. */
  readonly wears?: string;
}

interface Seen {
  readonly key: string;
  readonly pose: Pose;
  readonly card: Card | null;
}

/**
 * Tracks the nearby visitors that a Nostr relay reports. A visitor's account is exposed only after its voucher, the
 * account's signature for the visitor's key, has been verified.
 */
export class VisitorTracker {
  private seen = new Map<number, Seen>();
  private readonly verdicts = new Map<string, boolean>();
  private readonly mayCheck = allowance(MAX_CHECKS);
  private isChecking = false;

  constructor(private readonly onNear: (visitors: readonly Visitor[]) => void) {}

  keys(): readonly string[] {
    return Array.from(this.seen.values(), ({ key }) => key);
  }

  update([, poses, introduced]: Near): void {
    const known = new Map<number, Omit<Seen, "pose">>(this.seen);
    for (const [number, key, card] of introduced) known.set(number, { key, card });
    this.seen = new Map();
    for (const [number, pose] of poses) {
      const visitor = known.get(number);
      if (visitor !== undefined && !this.keys().includes(visitor.key)) this.seen.set(number, { ...visitor, pose });
    }
    this.report();
    if (!this.isChecking) void this.check();
  }

  clear(): void {
    this.seen.clear();
  }

  private report(): void {
    this.onNear(
      Array.from(this.seen.values(), (visitor) => {
        const { key, pose, card } = visitor;
        const { alias, voucher, wears } = card ?? {};
        const seen = { key, pose, ...(alias && { alias }) };
        if (!voucher || !this.verdicts.get(claimOf(visitor)) || 1_000 * voucher.until <= Date.now()) return seen;
        return { ...seen, account: voucher.account.toLowerCase(), ...(wears !== undefined && { wears }) };
      }),
    );
  }

  /** Verifies the vouchers that have not been checked yet, yielding to the event loop after each one. */
  private async check(): Promise<void> {
    const next = () => [...this.seen.values()].find((each) => each.card?.voucher && !this.verdicts.has(claimOf(each)));
    this.isChecking = true;
    try {
      for (let visitor = next(); visitor?.card?.voucher; visitor = next()) {
        const isAllowed = this.mayCheck();
        if (isAllowed) {
          if (this.verdicts.size >= MAX_VERDICTS) this.verdicts.clear();
          const holds = vouchesFor(visitor.card.voucher, visitor.key, Date.now());
          this.verdicts.set(claimOf(visitor), holds);
          if (holds && this.seen.size > 0) this.report();
        }
        await sleep(isAllowed ? 0 : LATER_MS);
      }
    } finally {
      this.isChecking = false;
    }
  }
}

const claimOf = ({ key, card }: Seen): string => key + JSON.stringify(card?.voucher);
