import * as z from "zod";
import { recorded } from "../bench/record";
import { alignedTable } from "../docs/generatedParts";

const MONTH_MINUTES = 30 * 24 * 60;

const number = z.number();
const PHASE = z.object({ requestsPerMinute: number, cpuMsPerMinute: number });
const PHASE_WITH_MESSAGES = PHASE.extend({
  gas: z.object({ sending: number, delivery: number, acknowledgment: number }),
});
const SUMMARY = z.object({
  requestsPerSingleMessage: number,
  requestsPerBurstMessage: number,
  medianBlocks: number,
  phases: z.object({
    idle: PHASE,
    rollup: PHASE,
    single: PHASE_WITH_MESSAGES,
    light: PHASE_WITH_MESSAGES,
    steady: PHASE_WITH_MESSAGES,
    burst: PHASE_WITH_MESSAGES,
  }),
});
const PEERS = z.object({
  date: z.string(),
  machine: z.string(),
  hyperlaneVersion: z.string(),
  ours: SUMMARY,
  hyperlane: SUMMARY,
});
type Summary = z.output<typeof SUMMARY>;
type Peers = z.output<typeof PEERS>;

const whole = (value: number): string => Math.round(value).toLocaleString("en-US");
const rough = (value: number): string => value.toLocaleString("en-US", { maximumSignificantDigits: 2 });

function gasTable({ ours, hyperlane }: Peers): string {
  const row = (title: string, { gas }: z.output<typeof PHASE_WITH_MESSAGES>): readonly string[] => {
    const { sending, delivery, acknowledgment } = gas;
    const total = sending + delivery + acknowledgment;
    return [
      title,
      whole(sending),
      whole(delivery),
      acknowledgment === 0 ? "None" : whole(acknowledgment),
      whole(total),
    ];
  };
  const rows = [
    row("COS GameNet, a single message", ours.phases.single),
    row("COS GameNet, ten a minute", ours.phases.light),
    row("COS GameNet, a burst of 200", ours.phases.burst),
    row("Hyperlane, a single message", hyperlane.phases.single),
    row("Hyperlane, ten a minute", hyperlane.phases.light),
    row("Hyperlane, a burst of 200", hyperlane.phases.burst),
  ];
  return alignedTable(["Gas per message", "Sending", "Delivery", "Acknowledgment", "Total"], rows);
}

function relayerTable({ ours, hyperlane }: Peers): string {
  const row = (title: string, figureOf: (summary: Summary) => number): readonly string[] => [
    title,
    rough(figureOf(ours)),
    rough(figureOf(hyperlane)),
  ];
  const rows = [
    row("RPC requests per idle minute", ({ phases }) => phases.idle.requestsPerMinute),
    row("RPC requests per single message, above idle", (each) => each.requestsPerSingleMessage),
    row("RPC requests per message in a burst of 200", (each) => each.requestsPerBurstMessage),
    row("CPU milliseconds per idle minute", ({ phases }) => phases.idle.cpuMsPerMinute),
    row("Median blocks from sending to delivery", ({ medianBlocks }) => medianBlocks),
  ];
  return alignedTable(["Per relayer", "COS GameNet", "Hyperlane"], rows);
}

function budgetTable({ ours: { phases } }: Peers): string {
  const row = (title: string, { requestsPerMinute }: z.output<typeof PHASE>): readonly string[] => [
    title,
    rough(requestsPerMinute),
    `${rough((requestsPerMinute * MONTH_MINUTES) / 1e6)} million`,
  ];
  const rows = [
    row("None", phases.idle),
    row("A rollup batch every few seconds", phases.rollup),
    row("Ten messages a minute", phases.light),
    row("One message every two seconds", phases.steady),
  ];
  return alignedTable(["Traffic", "Requests per minute", "Requests per month"], rows);
}

/** Returns the generated parts of the documentation that quote the recorded run of `bench -- peers`, by name. */
export function peerParts(): Readonly<Record<string, string>> {
  const peers = PEERS.parse(recorded("peers"));
  const origin = `Measured on ${peers.date} with \`@hyperlane-xyz/sdk\` ${peers.hyperlaneVersion}, on ${peers.machine}.`;
  return { peers: [gasTable(peers), relayerTable(peers), origin].join("\n\n"), requests: budgetTable(peers) };
}
