import { join } from "node:path";
import { secretsIn } from "../../../tasks/game/secrets";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";

const FILE = "games/secrets.json";

describe("secretsIn (file of commit-reveal game secrets)", () => {
  it("keeps every saved secret after a power loss at any point", () =>
    expectToSurvivePowerLoss<readonly (string | undefined)[]>({
      initial: [undefined, undefined],
      async run(disk) {
        const secrets = secretsIn(join(disk.root, FILE), disk);
        await disk.change(["one", undefined], () => secrets.keep("0x01", "one"));
        await disk.change(["one", "two"], () => secrets.keep("0x02", "two"));
      },
      async recover(root) {
        const secrets = secretsIn(join(root, FILE));
        return [await secrets.find("0x01"), await secrets.find("0x02")];
      },
    }));
});
