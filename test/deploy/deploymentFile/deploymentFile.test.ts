import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { DeploymentError } from "../../../deploy/deploymentError";
import {
  NewerDeploymentError,
  fileDeploymentStore,
  type DeploymentFile,
} from "../../../deploy/deploymentFile/deploymentFile";
import { loadTrialDeployment } from "../../../deploy/trial/trialDeployment";
import type { TrialPaths } from "../../../deploy/trial/trialNetwork";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";
import { errorOf } from "../../support/expectError";

const FILE = "deployments/test.json";

describe("fileDeploymentStore", () => {
  it("keeps the last saved deployment file after a power loss at any point", () =>
    expectToSurvivePowerLoss<DeploymentFile | undefined>({
      initial: undefined,
      async run(disk) {
        const store = fileDeploymentStore(join(disk.root, FILE), disk);
        for (const chainId of [56, 97]) {
          const content = (await fileDeploymentStore(writeDeploymentFile(chainId)).load())!;
          await disk.change(content, () => store.save(content));
        }
      },
      recover: (root) => fileDeploymentStore(join(root, FILE)).load(),
    }));

  it("rejects a file that is not a deployment file, instead of reporting that there is none", async () => {
    const path = writeDeploymentFile(56);
    for (const text of ["", "{", "null", "[]", "{}", '{"contracts":null}']) {
      writeFileSync(path, text);
      await errorOf(fileDeploymentStore(path).load(), DeploymentError);
    }
  });

  it("rejects a file that states a newer version, and does not call such a trial damaged", async () => {
    const deployment = writeDeploymentFile(56);
    const store = fileDeploymentStore(deployment);
    writeFileSync(deployment, JSON.stringify({ ...(await store.load()), version: 2 }));
    await errorOf(store.load(), NewerDeploymentError);
    await errorOf(loadTrialDeployment({ deployment } as TrialPaths), NewerDeploymentError);
  });
});
