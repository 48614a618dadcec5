import { relative, sep } from "node:path";
import type { LocalChain, LocalNetwork } from "../network";
import { summarize, type ObservedDelivery } from "./observer";
import type { BridgeTransfer } from "./traffic";

const RECENT = 12;
const MARKS: Readonly<Record<BridgeTransfer["status"], string>> = {
  sent: "…",
  executed: "→",
  acknowledged: "✓",
  failed: "✗",
  reclaimed: "↩",
};

/** Clears the terminal and cuts each line to its width, so that no line wraps and scrolls the view. */
export function onScreen(view: string, columns: number): string {
  const lines = view.split("\n").map((line) => (line.length > columns ? `${line.slice(0, columns - 1)}…` : line));
  return lines.join("\n");
}

/** Renders the live terminal view, which shows the chains, lanes, deliveries and most recent bridge transfers. */
export async function renderView(
  network: LocalNetwork,
  webApp: string,
  transfers: readonly BridgeTransfer[],
  deliveries: readonly ObservedDelivery[],
  supplies: readonly string[],
  layer2: readonly string[],
): Promise<string> {
  const { home, remote, relayers, sequencerUrl, environment } = network;
  const lines = [
    `Open ${webApp} to play. Use a private window to join as a second player.`,
    "",
    "COS GameNet · two local chains, four relayers with a two-thirds quorum, layer 2",
    "",
  ];
  for (const [chain, other] of [
    [home, remote],
    [remote, home],
  ] as const) {
    lines.push(await renderChain(chain, other));
  }
  const urls = { home: home.node.url, remote: remote.node.url, ...(sequencerUrl && { sequencer: sequencerUrl }) };
  const endpoints = Object.entries(urls).map(([name, url]) => `${name} ${url.replace("http://", "")}`);
  const summary = summarize(transfers, deliveries);
  lines.push(
    "",
    `URLs       ${endpoints.join("  ")}`,
    `relayers   ${relayers.map(({ url }) => url.replace("http://", "")).join("  ")}  (/metrics /ready /health)`,
    ...renderDeliveries(deliveries.length, summary),
    `transfers  ${summary.sent} sent, ${summary.executed} executed, ${summary.failed} failed, ${summary.reclaimed} reclaimed`,
    ...supplies.map((supply, index) => `${(index === 0 ? "supply" : "").padEnd(11)}${supply}`),
    ...layer2.map((line, index) => `${(index === 0 ? "layer 2" : "").padEnd(11)}${line}`),
    "",
    ...transfers.slice(-RECENT).map(renderTransfer),
    "",
    `In another terminal, from this folder:  . ${relative(process.cwd(), environment).replaceAll(sep, "/")}`,
    "Then run tasks with --network localhost (home chain and layer 2) or --network custom (remote chain).",
    "",
    "… sent  → executed  ✓ acknowledged  ✗ failed on the target  ↩ reclaimed on the source      Ctrl-C to stop",
  );
  return lines.join("\n");
}

function renderDeliveries(count: number, summary: ReturnType<typeof summarize>): readonly string[] {
  if (count === 0) return ["deliveries none yet"];
  const { quorum, gasPerMessage, latencyMs } = summary;
  return [
    `deliveries ${count}, each with at least ${quorum} signatures, ${gasPerMessage} gas per message`,
    `latency    p50 ${latencyMs.p50} ms, p95 ${latencyMs.p95} ms from inclusion to delivery`,
  ];
}

async function renderChain(chain: LocalChain, other: LocalChain): Promise<string> {
  const [latest, finalized, lane] = await Promise.all([
    chain.provider.getBlockNumber(),
    chain.provider.getBlock("finalized"),
    chain.deployment.gateway.laneState(other.node.chainId),
  ]);
  const name = `${chain.name.padEnd(7)}${`${chain.program}, chain ${chain.node.chainId}`.padEnd(27)}`;
  const blocks = `block ${latest}, final ${finalized?.number ?? 0}`.padEnd(24);
  return `${name}${blocks}outbox ${lane.outSeq}  acknowledged ${lane.ackSeq}  inbox ${lane.inSeq}`;
}

function renderTransfer(transfer: BridgeTransfer): string {
  const route = `${transfer.from.name} → ${transfer.to.name}`;
  const latency = transfer.latencyMs === undefined ? "" : `${transfer.latencyMs} ms`;
  return `${MARKS[transfer.status]} #${`${transfer.seq}`.padEnd(5)}${route.padEnd(15)}1 ${transfer.symbol.padEnd(8)}${latency}`;
}
