import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { secretsIn } from "../../../tasks/game/secrets";
import { TaskError } from "../../../tasks/taskError";
import { expectToSurvivePowerLoss } from "../../support/powerLoss";
import { temporaryFolder } from "../../support/temporaryFolder";
import { errorOf } from "../../support/expectError";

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

  it("keeps the secrets of a file that an editor has saved in another form", async () => {
    const file = join(temporaryFolder("secrets-"), "secrets.json");
    writeFileSync(file, '\ufeff{"0x01":"one"}\r\n', "utf16le");
    await secretsIn(file).keep("0x02", "two");
    expect(JSON.parse(readFileSync(file, "utf8"))).to.deep.equal({ "0x01": "one", "0x02": "two" });
  });

  it("neither reads nor replaces a file that is damaged, has another shape, or states a newer version", async () => {
    const file = join(temporaryFolder("secrets-"), "secrets.json");
    for (const text of ["", '{"0x01":"one"', "null", "7", '[["0x01","one"]]', '{"version":2,"0x01":"one"}']) {
      writeFileSync(file, text);
      await errorOf(secretsIn(file).find("0x01"), TaskError);
      await errorOf(secretsIn(file).keep("0x02", "two"), TaskError);
      expect(readFileSync(file, "utf8")).to.equal(text);
    }
  });
});
