import type { Source } from "../sequencer/quotas/source";

/** The size of a round. A message counts as `MESSAGE_BYTES` plus its own size, so a round has at most 16 messages. */
const ROUND_BYTES = 131_072;
const MESSAGE_BYTES = 8_192;

interface Job {
  readonly bytes: number;
  readonly start: () => void;
}

/**
 * Holds messages from outside the seat lane in the main thread, and passes them to the L2 thread in small rounds. The
 * next round starts when the previous one is full and the thread has read it, so a seat's message is never behind more than one round.
 * IP addresses take turns, and so do the clients at each address.
 *
 * A round does not wait for responses. Otherwise a few slow requests, such as transactions in a full mempool, would
 * hold up all others.
 */
export class PublicQueue {
  private readonly addresses = new Map<string, Map<string, Job[]>>();
  /** The bytes that the current round still has room for. */
  private left = ROUND_BYTES;

  /** @param caughtUp Resolves when the thread has read all earlier messages. Rejects if the thread has ended. */
  constructor(private readonly caughtUp: () => Promise<void>) {}

  /** Calls `send` when it is the source's turn, and returns its result. The caller limits how many calls wait. */
  pass<Value>({ id, address }: Source, bytes: number, send: () => Promise<Value>): Promise<Value> {
    return new Promise((resolve) => {
      const clients = this.addresses.getOrInsert(address, new Map());
      clients.getOrInsert(id, []).push({ bytes, start: () => resolve(send()) });
      if (this.left > 0) this.fillRound();
    });
  }

  private fillRound(): void {
    while (this.left > 0 && this.addresses.size > 0) {
      const job = this.next();
      this.left -= MESSAGE_BYTES + job.bytes;
      job.start();
    }
    if (this.left > 0) return;
    const startNext = (): void => {
      this.left = ROUND_BYTES;
      this.fillRound();
    };
    this.caughtUp().then(startNext, startNext);
  }

  /** Removes the first job, and moves its client and its address to the back of their rotations. */
  private next(): Job {
    const [address, clients] = shift(this.addresses);
    const [id, jobs] = shift(clients);
    const job = jobs.shift() as Job;
    if (jobs.length > 0) clients.set(id, jobs);
    if (clients.size > 0) this.addresses.set(address, clients);
    return job;
  }
}

function shift<Value>(map: Map<string, Value>): readonly [string, Value] {
  const first = map.entries().next().value as [string, Value];
  map.delete(first[0]);
  return first;
}
