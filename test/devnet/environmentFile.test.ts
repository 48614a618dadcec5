import { statSync } from "node:fs";
import { expect } from "chai";
import { writeEnvironment } from "../../devnet/environmentFile";
import { temporaryFolder } from "../support/temporaryFolder";

describe("writeEnvironment", () => {
  it("writes a file that only its owner can read, because a rehearsal's settings include private keys", () => {
    const file = writeEnvironment(temporaryFolder("environment-"), { DEPLOYER_KEY: "secret" });
    // Windows has no file modes.
    if (process.platform !== "win32") expect(statSync(file).mode & 0o777).to.equal(0o600);
  });
});
