import { expect } from "chai";
import hre from "hardhat";
import { capturedOutput } from "../support/capturedOutput";
import { scaled } from "../support/operationCount";
import { temporaryFolder } from "../support/temporaryFolder";
import { Chain } from "./harness/chain";
import { Interrupter } from "./harness/interrupter";
import { interceptGlobals } from "./harness/program";
import { titleOf, type Job } from "./harness/scenario";
import { useStateFolder } from "./harness/sweep";
import { SCENARIOS } from "./scenarios/all";

const TASKS = SCENARIOS.filter(({ command }) => command in hre.tasks);
const SAMPLE = TASKS.filter(({ command }) => command === "cos:claim").slice(0, 1);

describe("A sending task with --json", () => {
  for (const scenario of scaled(0, 1) === 1 ? TASKS : SAMPLE) {
    it(`prints one object with named values and its last transaction: ${titleOf(scenario)}`, async () => {
      await using cleanup = new AsyncDisposableStack();
      cleanup.use(useStateFolder(temporaryFolder("json-state-")));
      const job = await scenario.prepare(temporaryFolder("json-"));
      cleanup.defer(() => job.close?.());
      const chain = cleanup.use(await Chain.start());
      cleanup.use(interceptGlobals());
      const withJson: Job = { ...job, run: (program) => job.run(program, { json: true, quiet: false }) };
      const run = new Interrupter(withJson, chain);

      const { stdout } = await capturedOutput(() => run.run());
      const json = JSON.parse(stdout) as Readonly<Record<string, unknown>>;
      expect(json, stdout).not.to.have.any.keys("error", "result");
      // A delegation of quota is a signed message, and not a transaction.
      if (scenario.command === "layer2:lend") expect(json).not.to.have.property("transaction");
      else expect(json.transaction).to.match(/^0x[\da-f]{64}$/);
      if (run.requests.some(({ name }) => name.startsWith("POST "))) return;
      const receipt = await hre.ethers.provider.getTransactionReceipt(json.transaction as string);
      const count = await hre.ethers.provider.getTransactionCount(receipt?.from ?? "");
      expect((await receipt?.getTransaction())?.nonce, "the nonce of the sender's last transaction").to.equal(
        count - 1,
      );
    });
  }
});
