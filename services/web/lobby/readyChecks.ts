import { SIT_MS, poolOf, type MatchmakingTicket, type ReadyCheck } from "../../../protocol/api/lobby";
import type { Clock } from "../../../runtime/ports";

/**
 * How long a ready check reports the outcome of a match. A game that has begun counts as starting until its players have
 * had time to report it to their invitation.
 */
const OUTCOME_MS = { begun: SIT_MS, failed: 600_000 } as const;

/** A ticket in the lobby's queue. */
interface Member {
  readonly ticket: MatchmakingTicket;
  readonly owner: string;
  /** Defined while the ticket's player is being seated. */
  readonly match: unknown;
}

interface Outcome {
  readonly ticket: MatchmakingTicket;
  readonly hasBegun: boolean;
  readonly until: number;
}

/** An invitation as a ticket describes it. The lobby has verified only that one of `players` signed the ticket. */
export interface ClaimedInvitation {
  readonly id: string;
  readonly players: readonly string[];
}

/** Returns the invitation that a ticket is for, or undefined for any other ticket. */
const invitationOf = ({ room, players, drawsOpener }: MatchmakingTicket): ClaimedInvitation | undefined =>
  room !== undefined && players !== undefined && drawsOpener === true ? { id: room, players } : undefined;

/**
 * Keeps the ready checks of invitations. A player is ready exactly while the lobby has their ticket, so a check cannot
 * outlive the page or the connection that it describes.
 */
export class ReadyChecks {
  /** The tickets in the queue, by pool. */
  private readonly members = new Map<string, Set<Member>>();
  /** The outcome of the last match, by pool. */
  private readonly outcomes = new Map<string, Outcome>();
  private readonly changed = new Map<string, ClaimedInvitation>();

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  /** Returns the ready check of the tickets whose `poolOf` is `pool`. */
  of(pool: string): ReadyCheck {
    const members = [...(this.members.get(pool) ?? [])];
    const outcome = this.outcomes.get(pool);
    if (outcome?.hasBegun) return { stage: "starting", ready: outcome.ticket.players ?? [] };
    const ready = [...new Set(members.map(({ owner }) => owner))];
    if (members.some(({ match }) => match !== undefined)) return { stage: "starting", ready };
    return { stage: outcome === undefined ? "waiting" : "failed", ready };
  }

  add(member: Member): void {
    if (!this.markChanged(member.ticket)) return;
    const pool = poolOf(member.ticket);
    this.members.getOrInsert(pool, new Set()).add(member);
  }

  remove(member: Member): void {
    if (!this.markChanged(member.ticket)) return;
    const pool = poolOf(member.ticket);
    this.members.get(pool)?.delete(member);
    if (this.members.get(pool)?.size === 0) this.members.delete(pool);
  }

  /** Records that the lobby has begun to seat the players of a ticket. */
  matched(ticket: MatchmakingTicket): void {
    if (this.markChanged(ticket)) this.outcomes.delete(poolOf(ticket));
  }

  /** Records whether the match of a ticket has led to a game. */
  concluded(ticket: MatchmakingTicket, hasBegun: boolean): void {
    if (!this.markChanged(ticket)) return;
    const until = this.clock.monotonic() + OUTCOME_MS[hasBegun ? "begun" : "failed"];
    this.outcomes.set(poolOf(ticket), { ticket, hasBegun, until });
  }

  /** Forgets old outcomes, and returns the invitations whose checks have changed since the last call. */
  takeChanges(): readonly ClaimedInvitation[] {
    const now = this.clock.monotonic();
    for (const [pool, { ticket, until }] of this.outcomes) {
      if (now < until) continue;
      this.outcomes.delete(pool);
      this.markChanged(ticket);
    }
    const invitations = [...this.changed.values()];
    this.changed.clear();
    return invitations;
  }

  /** Returns false, and does nothing, if the ticket is not for an invitation. */
  private markChanged(ticket: MatchmakingTicket): boolean {
    const invitation = invitationOf(ticket);
    if (invitation !== undefined) this.changed.set(JSON.stringify(invitation), invitation);
    return invitation !== undefined;
  }
}
