import { runIndexer } from "../../test/support/scenes/runningIndexer";
import { routeText } from "../names/readers/routeText";
import { indexerApi, type Operation } from "../reference/indexerApi";
import {
  GATEWAY_ADDRESS,
  PER_BLOCK,
  SOURCE,
  TARGET,
  idOf,
  senderOf,
  serveChains,
} from "../bench/indexer/generatedChains";
import { costOf } from "./costs";
import type { Fixture } from "./row";

const REQUESTS = 20;

type Parameter = NonNullable<Operation["parameters"]>[number];

/** Returns a value that a parameter's schema accepts, and that names a stored message or its sender if it can. */
function valueOf({ name, schema }: Parameter, seq: number): string {
  const { pattern = "", enum: options } = schema as { readonly pattern?: string; readonly enum?: readonly string[] };
  if (name === "lane") return `${SOURCE}-${TARGET}`;
  if (/^tables?$/.test(name)) return "26-3k9f1";
  if (name === "players") return senderOf(seq);
  if (/^chain/.test(name)) return `${SOURCE}`;
  const values = [...(options ?? []), "1", idOf(seq), senderOf(seq), "alice"];
  return values.find((value) => new RegExp(pattern).test(value)) ?? "1";
}

function pathOf(template: string, { parameters = [] }: Operation, seq: number): string {
  let path = template.replace(/^\/api/, "");
  const query = new URLSearchParams();
  for (const parameter of parameters) {
    if (parameter.in === "path") path = path.replace(`{${parameter.name}}`, valueOf(parameter, seq));
    else if (parameter.required === true) query.set(parameter.name, valueOf(parameter, seq));
  }
  return `${path}?${query}`;
}

/** An indexer with messages, and so with full tables of events and entities, which the routes of all features share. */
export const fullIndexer: Fixture = {
  usual: 5_000,
  unit: "messages",
  async run({ size, seed, measure }) {
    await using cleanup = new AsyncDisposableStack();
    const blocks = Math.ceil(size / PER_BLOCK);
    const endpoint = await serveChains(blocks);
    cleanup.defer(() => endpoint.stop());
    const chains = [SOURCE, TARGET].map((chainId) => ({
      name: `chain-${chainId}`,
      rpcUrls: [`${endpoint.url}/${chainId}`],
      logRange: 50,
      deploymentFile: { chainId, contracts: { Gateway: { address: GATEWAY_ADDRESS, block: 0 } } },
    }));
    const indexer = await runIndexer(chains, { pollMs: 1_000 });
    cleanup.defer(() => indexer.stop());
    await indexer.reached(blocks, blocks);
    for (const [template, { get: operation }] of Object.entries(indexerApi().paths)) {
      // A stream has no end.
      if (operation === undefined || "text/event-stream" in operation.responses[200].content) continue;
      const name = routeText("indexer", "get", template);
      const askAll = async (): Promise<void> => {
        for (let count = 0; count < REQUESTS; count++) {
          const response = await indexer.request(pathOf(template, operation, 1 + ((seed * 7_919 * count) % size)));
          const text = await response.text();
          if (!response.ok && response.status !== 404 && response.status !== 409) throw new Error(text);
        }
      };
      await measure({ name, covers: [name], growth: "flat", budget: { longestStepMs: 50 } }, () => costOf(askAll));
    }
  },
};
