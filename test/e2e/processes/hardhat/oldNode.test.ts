import { expectRefusal } from "../../../support/processes/oldNode";

const HARDHAT = require.resolve("hardhat/internal/cli/cli.js");

describe("Hardhat on an old version of Node.js", () => {
  for (const task of ["compile", "test", "qcp:status"]) {
    it(`refuses to run ${task}`, () => expectRefusal([HARDHAT, task]));
  }

  it("refuses to run a script that loads it as a library", () => {
    expectRefusal(["--eval", 'require("hardhat/register"); console.log("started")']);
  });
});
