import { join } from "node:path";
import { fileDeploymentStore, type DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";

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
});
