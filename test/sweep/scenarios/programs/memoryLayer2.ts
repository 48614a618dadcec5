import { TypedDataEncoder, getBytes, hexlify } from "ethers";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import type { FastifyInstance } from "fastify";
import type { Deployment } from "../../../../deploy/deployment";
import { decodeL1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import { TransactionDigests } from "../../../../protocol/layer2/transactions/transactions";
import { addRollupRoutes } from "../../../../relayer/layer2/sequencer/api/layer2Routes";
import { SubmissionRate } from "../../../../relayer/layer2/sequencer/api/submissionRate";
import { systemClock } from "../../../../runtime/systemClock";
import { l2Domain } from "../../../../sdk/layer2/l2Domain";
import { frontOf } from "../../../support/layer2/frontOf";
import { crypto } from "../../../support/layer2/ledger";
import { MemoryChain, newDirectory, now, start, type Running } from "../../../support/layer2/sequencer";
import { until } from "../../../support/until";
import type { Exchange } from "./studioSite";

/** More leaves than a scenario creates. */
const LEAVES = 16;

/** A real sequencer that posts to a chain in memory, and reads the tests' chain's L1 queue only in {@link catchUp}. */
export class MemoryLayer2 {
  private constructor(
    private readonly deployment: Deployment,
    private readonly chain: MemoryChain,
    private readonly running: Running,
    private readonly front: FastifyInstance,
  ) {}

  static async start(deployment: Deployment): Promise<MemoryLayer2> {
    const { chainId } = deployment.parameters;
    const rollup = (await deployment.rollup!.rollup.getAddress()).toLowerCase();
    const chain = new MemoryChain();
    chain.ahead = BigInt(await time.latest()) - now();
    const clock = { ...systemClock, now: () => Date.now() + 1_000 * Number(chain.ahead) };
    const digests = new TransactionDigests(
      crypto,
      getBytes(TypedDataEncoder.hashDomain(l2Domain({ chainId, rollup }))),
    );
    const running = await start(chain, newDirectory(), { clock, digests });
    const served = { chainId, rollup, mode: "calldata", fastStakes: new Map(), sequencer: running.sequencer } as const;
    const front = frontOf((router) => addRollupRoutes(router, served, new SubmissionRate(1_000, 1_000, systemClock)));
    const layer2 = new MemoryLayer2(deployment, chain, running, front);
    await layer2.catchUp();
    return layer2;
  }

  readonly respond: Exchange = async (url, body) => {
    const posting = { method: "POST", payload: body, headers: { "content-type": "application/json" } } as const;
    const response = await this.front.inject({ url, ...(body !== "" && posting) });
    return { status: response.statusCode, text: response.body };
  };

  async catchUp(): Promise<void> {
    const { rollup } = this.deployment.rollup!;
    const { entries } = this.chain;
    const added = await rollup.queryFilter(rollup.filters.L1QueueEntryAdded());
    for (const { args } of added.slice(entries.length)) {
      this.chain.enqueue(decodeL1QueueEntry(getBytes(args.entry)) as Parameters<MemoryChain["enqueue"]>[0]);
    }
    await until("the sequencer has processed the L1 queue", async () => {
      const { pending } = JSON.parse((await this.respond("/rollup", "")).text) as { pending: { queue: string } };
      return Number(pending.queue) === entries.length;
    });
  }

  /** Describes each leaf, including its nonce, but without an offer's end. */
  leaves(): string[] {
    const show = (key: string, value: unknown): unknown => {
      if (key === "until") return undefined;
      if (value instanceof Uint8Array) return hexlify(value);
      return typeof value === "bigint" ? `${value}` : value;
    };
    const leaves = Array.from({ length: LEAVES }, (_, index) => this.running.sequencer.state?.leaf(index + 1));
    return leaves.flatMap((leaf) => (leaf === undefined ? [] : [JSON.stringify(leaf, show)]));
  }

  async stop(): Promise<void> {
    await this.front.close();
    await this.running.stop();
  }
}
