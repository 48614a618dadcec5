import { percentile } from "../../../devnet/traffic/observer";
import { MINUTE_SECONDS } from "../../../protocol/durations";
import type { Purpose, Step } from "./contestant";
import type { CountedRequest } from "./requestMeter";

/** A mined transaction of a relayer. */
export interface RelayTransaction extends Purpose {
  readonly block: number;
  readonly gas: number;
  readonly isReverted: boolean;
}

export interface SentMessage {
  readonly gas: number;
  /** The remote chain's latest block when the message was mined. */
  readonly remoteBlock: number;
}

/** Everything that a contestant's processes did together during one phase. */
export interface Observation {
  readonly seconds: number;
  readonly processes: number;
  readonly requests: readonly CountedRequest[];
  readonly cpuSeconds: number;
  readonly writtenBytes: number;
  readonly memoryMegabytes: number;
  readonly sent: readonly SentMessage[];
  readonly transactions: readonly RelayTransaction[];
  /** For each message that was sent and delivered, the remote chain's blocks in between. */
  readonly delays: readonly number[];
}

/** The gas of each step, per message that took this step. It includes transactions that reverted. */
export type StepGas = Readonly<Record<"sending" | "delivery" | "acknowledgment", number>>;

/** The figures of one phase, as means per process. */
export interface Figures {
  readonly seconds: number;
  readonly requestsPerMinute: number;
  readonly cpuMsPerMinute: number;
  readonly writtenKilobytesPerMinute: number;
  readonly memoryMegabytes: number;
  readonly sent: number;
  readonly delivered: number;
  readonly medianBlocks?: number;
  readonly gas?: StepGas;
}

export const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

export const rounded = (value: number, digits = 1): number => Number(value.toFixed(digits));

export function messagesOf(transactions: readonly RelayTransaction[], step: Step): number {
  return sumOf(transactions.filter((each) => each.step === step).map(({ messages }) => messages));
}

/**
 * Returns the blocks until delivery of each message that has been delivered, assuming that they arrive in order.
 * @param sent All messages since the start.
 * @param transactions All transactions since the start.
 */
export function delaysOf(sent: readonly SentMessage[], transactions: readonly RelayTransaction[]): number[] {
  const deliveries = transactions.filter(({ step }) => step === "delivery");
  const blocks = deliveries.flatMap(({ block, messages }) => Array.from({ length: messages }, () => block));
  return sent.slice(0, blocks.length).map(({ remoteBlock }, index) => (blocks[index] as number) - remoteBlock);
}

function stepGasOf({ sent, transactions }: Observation): StepGas {
  const perMessage = (step: Step): number => {
    const gas = sumOf(transactions.filter((each) => each.step === step).map((each) => each.gas));
    return Math.round(gas / Math.max(1, messagesOf(transactions, step)));
  };
  return {
    sending: Math.round(sumOf(sent.map(({ gas }) => gas)) / sent.length),
    delivery: perMessage("delivery"),
    acknowledgment: perMessage("acknowledgment"),
  };
}

/** Converts an amount that all processes used during a phase into the mean of one process in a minute. */
function perMinute({ seconds, processes }: Observation, amount: number): number {
  return (amount * MINUTE_SECONDS) / (seconds * processes);
}

export function figuresOf(observed: Observation): Figures {
  const { sent, delays } = observed;
  return {
    seconds: Math.round(observed.seconds),
    requestsPerMinute: rounded(perMinute(observed, observed.requests.length)),
    cpuMsPerMinute: Math.round(perMinute(observed, 1_000 * observed.cpuSeconds)),
    writtenKilobytesPerMinute: Math.round(perMinute(observed, observed.writtenBytes / 1_024)),
    memoryMegabytes: Math.round(observed.memoryMegabytes / observed.processes),
    sent: sent.length,
    delivered: messagesOf(observed.transactions, "delivery"),
    ...(delays.length > 0 && { medianBlocks: percentile(delays, 50) }),
    ...(sent.length > 0 && { gas: stepGasOf(observed) }),
  };
}

/** Returns the requests of one process in a minute, by kind. */
export function kindsPerMinute(observed: Observation): Map<string, number> {
  const kinds = Map.groupBy(observed.requests, ({ kind }) => kind);
  return new Map([...kinds].map(([kind, { length }]) => [kind, perMinute(observed, length)]));
}

/** Returns the requests of one process per delivered message, by kind. Those of `idle` are subtracted if it is given. */
export function kindsPerMessage(observed: Observation, idle?: Observation): Map<string, number> {
  const rates = kindsPerMinute(observed);
  for (const [kind, rate] of idle === undefined ? [] : kindsPerMinute(idle)) {
    rates.set(kind, (rates.get(kind) ?? 0) - rate);
  }
  const minutesPerMessage = observed.seconds / MINUTE_SECONDS / messagesOf(observed.transactions, "delivery");
  return new Map([...rates].map(([kind, rate]) => [kind, rate * minutesPerMessage]));
}
