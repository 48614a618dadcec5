import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { expectRefusal } from "../../../support/processes/oldNode";
import { temporaryFolder } from "../../../support/temporaryFolder";

describe("The bundled programs on an old version of Node.js", () => {
  for (const name of ["relayer", "site"] as const) {
    it(`${name} refuses to start before it loads any other module`, async () => {
      const alone = join(temporaryFolder("program-"), `${name}.mjs`);
      copyFileSync(await builtProgram(name), alone);
      expectRefusal([alone, "--version"]);
    });
  }
});
