import { expect } from "chai";
import hre from "hardhat";
import type { DryRunResult } from "../../tasks/dryRun/runDry";
import { scaled } from "../support/operationCount";
import { temporaryFolder } from "../support/temporaryFolder";
import { Chain } from "./harness/chain";
import { readFiles } from "./harness/files";
import { Interrupter } from "./harness/interrupter";
import { interceptGlobals } from "./harness/program";
import { titleOf, type Job, type Scenario } from "./harness/scenario";
import { useStateFolder } from "./harness/sweep";
import { SCENARIOS } from "./scenarios/all";
import { DEPLOYMENT } from "./scenarios/programs/deployment";

const IS_DEEP = scaled(0, 1) === 1;
/** A short run tries the first scenario of these commands. */
const SAMPLE: readonly string[] = ["cos:pledge", "fund", "layer2:transfer", "market:list", "role:call"];

const TASKS = SCENARIOS.filter(({ command }) => command in hre.tasks);
const SAMPLED = TASKS.filter(
  (scenario) =>
    SAMPLE.includes(scenario.command) && TASKS.find(({ command }) => command === scenario.command) === scenario,
);

async function runDry(job: Job, chain: Chain): Promise<{ readonly result: DryRunResult; readonly writes: number }> {
  let result: unknown;
  const dry: Job = {
    ...job,
    async run(program) {
      result = await job.run(program, { dryRun: true });
    },
  };
  const run = new Interrupter(dry, chain);
  const failure = await run.run();
  if (failure !== undefined) throw failure;
  return { result: result as DryRunResult, writes: run.writes };
}

/** Adds up the gas of the `count` blocks after `block`. Other parties' transactions come later in a scenario. */
async function gasUsedAfter(block: number, count: number): Promise<bigint> {
  const next = count === 0 ? null : await hre.ethers.provider.getBlock(block + 1);
  return next === null ? 0n : next.gasUsed + (await gasUsedAfter(block + 1, count - 1));
}

describe("A task with --dry-run", () => {
  let cleanup: AsyncDisposableStack;
  beforeEach(() => {
    cleanup = new AsyncDisposableStack();
  });
  afterEach(() => cleanup.disposeAsync());

  async function prepare(scenario: Scenario) {
    const folder = temporaryFolder("dry-");
    const stateFolder = temporaryFolder("dry-state-");
    cleanup.use(useStateFolder(stateFolder));
    const job = await scenario.prepare(folder);
    cleanup.defer(() => job.close?.());
    const chain = cleanup.use(await Chain.start());
    cleanup.use(interceptGlobals());
    const state = async (): Promise<unknown> => ({
      transactions: await chain.transactions(),
      effects: await job.effects?.(),
      files: [readFiles(folder), readFiles(stateFolder)],
    });
    return { job, chain, state };
  }

  if (IS_DEEP) {
    it("lists the steps that are left of an interrupted deployment", async () => {
      const { job, chain, state } = await prepare(DEPLOYMENT);
      const stepsOf = ({ transactions, laterSteps }: DryRunResult): readonly string[] => [
        ...transactions.map(({ description }) => description),
        ...laterSteps,
      ];
      const { result: whole } = await runDry(job, chain);
      const creations = whole.transactions.length;
      await new Interrupter(job, chain, {
        name: "eth_sendRawTransaction",
        occurrence: creations + 1,
        fault: "stop",
        moment: "after",
      }).run();

      const before = await state();
      const { result: rest } = await runDry(job, chain);
      expect(await state()).to.deep.equal(before);
      expect(stepsOf(rest)).to.deep.equal(stepsOf(whole).slice(creations + 1));
      expect(rest.unfinished).to.have.length(1);
      expect(rest.cost).to.be.within(1n, whole.cost);

      expect(await new Interrupter(job, chain).run()).to.equal(undefined);
      expect(await chain.transactions()).to.have.length(stepsOf(whole).length);
      expect(stepsOf((await runDry(job, chain)).result)).to.deep.equal([]);
    });
  }

  for (const scenario of IS_DEEP ? TASKS : SAMPLED) {
    it(`changes nothing, and predicts the steps of the real run: ${titleOf(scenario)}`, async () => {
      const { job, chain, state } = await prepare(scenario);
      const before = await state();
      const { result, writes } = await runDry(job, chain);
      expect(writes, "requests that change something").to.equal(0);
      expect(await state()).to.deep.equal(before);
      expect(result.dryRun).to.equal(true);
      const { transactions, actions, laterSteps } = result;
      expect(transactions.length + actions.length, "reported steps").to.be.above(0);

      const block = await hre.ethers.provider.getBlockNumber();
      const real = new Interrupter(job, chain);
      expect(await real.run()).to.equal(undefined);
      const mined = await chain.transactions();
      const onLayer1 = transactions.filter(({ layer }) => layer === 1);
      const calls = onLayer1.map(({ from, to, data }) => `${from} calls ${data.slice(0, 10)} of ${to}`.toLowerCase());
      expect(mined.slice(0, calls.length).map((step) => step.split(" with ")[0])).to.deep.equal(calls);
      if (scenario.command === "cos:pledge") expect(result.isCostComplete, "a payment is priced").to.equal(true);
      if (result.isCostComplete) {
        const used = Number(await gasUsedAfter(block, transactions.length + laterSteps.length));
        // An estimate includes gas that is refunded, or that a call only has to have left.
        expect(Number(result.gas), "estimated gas").to.be.within(0.85 * used, 2.5 * used);
      }
      const sent = real.requests.filter(({ name, kind }) => kind === "broadcast" || name.startsWith("POST ")).length;
      if (laterSteps.length === 0) expect(sent, "steps of the real run").to.equal(transactions.length);
      else if (!laterSteps.every((step) => step.includes(", if "))) expect(sent).to.be.above(transactions.length);
    });
  }
});
