import { access, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { DeploymentError } from "../../../deploy/deploymentError";
import { withDeploymentLock } from "../../../deploy/deploymentFile/deploymentLock";
import { rejection } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const errorMessageOf = async (promise: Promise<unknown>): Promise<string> => (await rejection(promise)).message;

describe("withDeploymentLock", () => {
  it("rejects a concurrent run, and releases the lock after a run succeeds or fails", async () => {
    const deploymentFile = join(temporaryFolder("lock-"), "deployments", "record.json");
    const inner = await withDeploymentLock(deploymentFile, () =>
      errorMessageOf(withDeploymentLock(deploymentFile, () => Promise.resolve())),
    );
    expect(inner).to.contain(deploymentFile);
    const failed = withDeploymentLock(deploymentFile, () => Promise.reject(new Error("stopped")));
    expect(await failed.catch((error: unknown) => (error as Error).message)).to.equal("stopped");
    expect(await withDeploymentLock(deploymentFile, () => Promise.resolve(7))).to.equal(7);
    expect(await access(`${deploymentFile}.lock`).catch(() => "gone")).to.equal("gone");
  });

  it("lets only one run at a time take over a stale lock file if several runs compete for it", async () => {
    for (let round = 0; round < 20; round++) {
      const deploymentFile = join(temporaryFolder("lock-"), "record.json");
      await writeFile(`${deploymentFile}.lock`, "4194999\n");
      let holders = 0;
      const hold = async (): Promise<void> => {
        expect(++holders).to.equal(1);
        await new Promise((resolve) => setTimeout(resolve, 20));
        holders--;
      };
      // One after the other, so that some look at the lock while others remove and take it.
      const start = async (_: unknown, index: number): Promise<void> => {
        for (let turn = 0; turn < index; turn++) await new Promise((resolve) => setImmediate(resolve));
        return withDeploymentLock(deploymentFile, hold);
      };
      const runs = await Promise.allSettled(Array.from({ length: 16 }, start));
      const rejected = runs.flatMap((run) => (run.status === "rejected" ? [run.reason as unknown] : []));
      expect(rejected.length).to.be.below(16);
      for (const reason of rejected) expect(reason).to.be.instanceOf(DeploymentError);
    }
  });

  it("takes over a stale lock file, even if it contains the current process ID, as happens in a container", async () => {
    const deploymentFile = join(temporaryFolder("lock-"), "record.json");
    for (const left of [`${process.pid}\n`, "4194999\n", ""]) {
      await writeFile(`${deploymentFile}.lock`, left);
      expect(await withDeploymentLock(deploymentFile, () => Promise.resolve(left))).to.equal(left);
    }
  });
});
