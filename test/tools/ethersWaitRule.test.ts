import { expect } from "chai";
import { Linter } from "eslint";
import { ethersWaitRule } from "../../tools/lint/ethersWait";

const CONFIG: Linter.Config = {
  plugins: { project: { rules: { "ethers-wait": ethersWaitRule } } },
  rules: { "project/ethers-wait": "error" },
};

const reportsOf = (code: string): readonly unknown[] => new Linter().verify(code, CONFIG).map(({ ruleId }) => ruleId);

describe("ethers-wait lint rule", () => {
  it("reports each way in which ethers waits for a transaction", () => {
    for (const code of [
      "await (await token.pause()).wait()",
      "await sent?.wait()",
      "await sent.wait(2)",
      "await sent.wait(confirmations, TIMEOUT_MS)",
      'await sent["wait"]()',
      "await contract.waitForDeployment()",
      "await provider.waitForTransaction(hash)",
    ]) {
      expect(reportsOf(code), code).to.deep.equal(["project/ethers-wait"]);
    }
  });

  it("accepts waits that take a signal, and other uses of the name", () => {
    for (const code of [
      "await listener.wait(POLL_MS, signal)",
      "await listener.wait(POLL_MS, stopping.signal)",
      "await delay.wait(signal)",
      "Atomics.wait(cells, 0, 0, POLL_MS)",
      "await wait()",
      "parse(args.wait)",
    ]) {
      expect(reportsOf(code), code).to.deep.equal([]);
    }
  });
});
