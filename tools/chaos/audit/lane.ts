import type { Message } from "../../../protocol/crosschain/message";

/** A message as recorded on its source chain. */
export interface SentMessage {
  readonly seq: bigint;
  readonly id: string;
  readonly sender: string;
  readonly recipient: string;
  readonly payload: string;
  /** The message's status, as returned by `IOutbox.statusOf`. */
  readonly status: bigint;
}

/**
 * The outcome that a gateway logged for a range of consecutive messages. Bit i of `failures` is set if message `first +
 * i` failed.
 */
export interface Recorded {
  readonly first: bigint;
  readonly last: bigint;
  readonly failures: bigint;
}

/** A lane, read from the logs and calldata of both chains. */
export interface LaneFacts {
  readonly name: string;
  readonly sent: readonly SentMessage[];
  /** Deliveries on the target, in block order. */
  readonly delivered: readonly (Recorded & { readonly messages: readonly Message[] })[];
  /** Acknowledgments on the source chain, in block order. */
  readonly results: readonly Recorded[];
  readonly outSeq: bigint;
  readonly inSeq: bigint;
  readonly ackSeq: bigint;
  /** Number of executions of each plain message, counted by its receiver. */
  readonly executions: ReadonlyMap<string, bigint>;
}

/** Values of `IOutbox.statusOf`. */
const STATUS = { succeeded: 2n, failed: 3n, failedFinal: 4n } as const;

/**
 * Returns the problems found on a lane. Each message must be executed exactly once, in order and unchanged, and must be
 * acknowledged on its source chain.
 */
export function auditLane(lane: LaneFacts): readonly string[] {
  const { name, sent, delivered, results, outSeq, inSeq, ackSeq, executions } = lane;
  const problems: string[] = [];
  const problem = (text: string): void => void problems.push(`${name}: ${text}`);
  if (inSeq !== outSeq) problem(`${outSeq} sent, ${inSeq} executed`);
  if (ackSeq !== outSeq) problem(`${outSeq} sent, ${ackSeq} acknowledged`);
  if (BigInt(sent.length) !== outSeq) problem(`${sent.length} logs of ${outSeq} messages`);
  sent.forEach(({ seq }, index) => {
    if (seq !== BigInt(index + 1)) problem(`message ${seq} was sent in place ${index + 1}`);
  });

  const failed = new Map<bigint, boolean>();
  let next = 1n;
  for (const { first, last, failures, messages: brought } of delivered) {
    // A delivery can start with messages that were already delivered, which the gateway skips.
    const messages = brought.filter(({ seq }) => seq >= first);
    if (first !== next) problem(`messages from ${first} on were delivered when ${next} was next`);
    if (BigInt(messages.length) !== last - first + 1n) {
      problem(`a delivery of ${first} to ${last} had ${messages.length} messages`);
    }
    messages.forEach((message, index) => {
      const { seq, sender, recipient, payload } = message;
      if (seq !== first + BigInt(index)) problem(`message ${seq} was executed as ${first + BigInt(index)}`);
      const origin = sent[Number(seq) - 1];
      if (origin === undefined) return problem(`message ${seq} was executed and never sent`);
      if (origin.sender !== sender || origin.recipient !== recipient || origin.payload !== payload) {
        problem(`message ${seq} was executed otherwise than it was sent`);
      }
      if (failed.has(seq)) problem(`message ${seq} was executed twice`);
      failed.set(seq, ((failures >> BigInt(index)) & 1n) === 1n);
    });
    next = last + 1n;
  }

  const told = new Set<bigint>();
  let nextResult = 1n;
  for (const { first, last, failures } of results) {
    if (first !== nextResult) problem(`results from ${first} on were recorded when ${nextResult} was next`);
    for (let seq = first; seq <= last; seq++) {
      told.add(seq);
      const isFailure = ((failures >> (seq - first)) & 1n) === 1n;
      if (failed.get(seq) !== isFailure) problem(`the result of message ${seq} is another one than it had`);
    }
    nextResult = last + 1n;
  }

  for (const { seq, id, status } of sent) {
    const failure = failed.get(seq);
    if (failure === undefined) problem(`message ${seq} was never executed`);
    if (!told.has(seq)) problem(`the result of message ${seq} was never recorded`);
    const expected = failure === true ? [STATUS.failed, STATUS.failedFinal] : [STATUS.succeeded];
    if (!expected.some((one) => one === status)) problem(`message ${seq} has status ${status}`);
    const times = executions.get(id);
    if (times !== undefined && times !== (failure === true ? 0n : 1n)) {
      problem(`the receiver took message ${seq} ${times} times`);
    }
  }
  return problems;
}
