import type { AddressInfo } from "node:net";
import { inspect } from "node:util";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { TypedDataEncoder, concat, dataSlice, getBytes, toBeHex } from "ethers";
import { ethers } from "hardhat";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { TransactionDigests } from "../../../protocol/layer2/transactions/transactions";
import { addRollupRoutes } from "../../../relayer/layer2/sequencer/api/layer2Routes";
import { Router, type ForwardedRequest, type ForwardedResponse } from "../../../relayer/layer2/sequencer/api/router";
import { SubmissionRate } from "../../../relayer/layer2/sequencer/api/submissionRate";
import { NO_STAKES } from "../../../relayer/layer2/sequencer/quotas/stakes";
import { forwardRequests } from "../../../relayer/layer2/thread/forwardRequests";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { systemClock } from "../../../runtime/systemClock";
import { l2Domain } from "../../../sdk/layer2/l2Domain";
import { RuleBook } from "../../../sdk/rules/ruleBook";
import { MemoryChain, OPTIONS, begin, crypto, newDirectory, now, type Running } from "../../support/layer2/sequencer";
import { until } from "../../support/until";

const CHAIN_ID = 31_337n;
const LOG = { error: () => undefined };
const TIME_BYTES = 8;
const RATE = 1_000_000;
const LIMITS = { ...OPTIONS.limits, ageMs: 5, ageBehindMs: 5, emptyAgeMs: 5 };
/** Every owner has staked COS, and every game exists. */
const STAKES = { ...NO_STAKES, shareOf: () => 0.1, readShare: async () => 0.1, hasGame: async () => true };
/** The fields of a leaf that depend on the sequencer's clock. */
const TIMES = { deadline: undefined, endsBy: undefined, startBy: undefined };

/** Something that has changed the sequencer's state: entries of the L1 queue, or a submission. */
type Input = { readonly entries: readonly string[] } | ForwardedRequest;

/** Serves HTTP requests on a free port of this machine. */
export async function serve(respond: (request: ForwardedRequest) => Promise<ForwardedResponse>) {
  const server = createHttpApi([], LOG);
  forwardRequests(server, respond);
  await server.listen({ host: "127.0.0.1", port: 0 });
  return { url: `http://127.0.0.1:${(server.server.address() as AddressInfo).port}`, close: () => server.close() };
}

/**
 * A real sequencer for a deployed rollup, which a test can take back to an earlier state. It reads the L1 queue from the
 * tests' chain before each request, and posts its batches to a chain in memory.
 */
export class RestartableSequencer {
  url = "";
  /** Stands between the clients and the sequencer, as a proxy does. `pass` gives the request to the sequencer. */
  intercept = (_request: ForwardedRequest, pass: () => Promise<ForwardedResponse>): Promise<ForwardedResponse> =>
    pass();
  private readonly codes = new RuleBook(ethers.provider);
  private inputs: Input[] = [];
  private savedCount = 0;
  private chain!: MemoryChain;
  private running!: Running;
  private router!: Router;
  private closeServer!: () => Promise<void>;

  private constructor(
    private readonly contract: RollupContracts["rollup"],
    private readonly rollup: string,
  ) {}

  static async start({ rollup }: RollupContracts): Promise<RestartableSequencer> {
    const sequencer = new RestartableSequencer(rollup, (await rollup.getAddress()).toLowerCase());
    await sequencer.launch();
    const { url, close } = await serve(async (request) => {
      await sequencer.readQueue();
      return sequencer.intercept(request, () => sequencer.respond(request));
    });
    sequencer.url = url;
    sequencer.closeServer = close;
    return sequencer;
  }

  /** Makes the current state the one that {@link restore} returns to. */
  async save(): Promise<void> {
    await this.readQueue();
    this.savedCount = this.inputs.length;
  }

  async restore(): Promise<void> {
    if (this.inputs.length === this.savedCount) return;
    const saved = this.inputs.slice(0, this.savedCount);
    this.inputs = [];
    await this.running.stop();
    await this.launch();
    for (const input of saved) await ("entries" in input ? this.enqueue(input.entries) : this.respond(input));
  }

  forgetReceipts(): void {
    this.running.sequencer.receipts.clear();
  }

  /** Describes every leaf, and the quota delegations of one owner. */
  async describe(lender: string): Promise<string[]> {
    await this.readQueue();
    const { state, shares } = this.running.sequencer;
    const leaves = Array.from({ length: state!.engine.ledger.nextLeaf }, (_, index) => state!.leaf(index));
    const held = [...leaves.map((leaf, index) => ({ index, ...leaf, ...TIMES })), shares.loansOf(lender.toLowerCase())];
    return held.map((each) => inspect(each, { depth: null, breakLength: Infinity, compact: true }));
  }

  async stop(): Promise<void> {
    await this.closeServer();
    await this.running.stop();
  }

  private async launch(): Promise<void> {
    const { rollup, codes } = this;
    const venue = { chainId: CHAIN_ID, rollup };
    const chain = new MemoryChain();
    chain.ahead = BigInt(await time.latest()) - now();
    const clock = { ...systemClock, now: () => Date.now() + 1_000 * Number(chain.ahead) };
    const digests = new TransactionDigests(crypto, getBytes(TypedDataEncoder.hashDomain(l2Domain(venue))));
    this.chain = chain;
    this.running = await begin(newDirectory(), chain, {
      clock,
      digests,
      codes,
      stakes: STAKES,
      limits: LIMITS,
      pollMs: 5,
    });
    this.router = new Router(LOG);
    const { sequencer } = this.running;
    const deps = { ...venue, mode: "calldata", fastStakes: OPTIONS.fastStakes, sequencer } as const;
    addRollupRoutes(this.router, deps, new SubmissionRate(RATE, RATE, systemClock));
  }

  private respond(request: ForwardedRequest): Promise<ForwardedResponse> {
    if (request.method === "POST") this.inputs.push(request);
    return this.router.respond(request);
  }

  private async readQueue(): Promise<void> {
    const { contract, chain } = this;
    if ((await contract.head()).queueLength === BigInt(chain.entries.length)) return;
    const events = await contract.queryFilter(contract.filters.L1QueueEntryAdded());
    await this.enqueue(events.slice(chain.entries.length).map(({ args }) => args.entry));
  }

  private async enqueue(entries: readonly string[]): Promise<void> {
    const { chain, running } = this;
    this.inputs.push({ entries });
    // An entry starts with its time, which must not be ahead of the sequencer's clock.
    const queuedAt = toBeHex(chain.time - 2n, TIME_BYTES);
    for (const entry of entries) chain.entries.push(getBytes(concat([queuedAt, dataSlice(entry, TIME_BYTES)])));
    const isExecuted = (): boolean => running.sequencer.state?.engine.ledger.queue === BigInt(chain.entries.length);
    await until("the sequencer has executed the L1 queue", isExecuted);
  }
}
