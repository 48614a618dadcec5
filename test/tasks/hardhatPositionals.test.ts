import { expect } from "chai";
import { hardhatPositionals } from "../../tasks/hardhatPositionals";

describe("The requested task, for which alone the plugin answers --json", () => {
  const { argv } = process;
  afterEach(() => {
    process.argv = argv;
  });

  function requestedBy(line: string): string | undefined {
    process.argv = ["node", "hardhat", ...line.split(" ")];
    return hardhatPositionals()[0];
  }

  it("is found after Hardhat's global options", () => {
    expect(requestedBy("status --json")).to.equal("status");
    expect(requestedBy("--verbose --network bsc --config other.js status --json")).to.equal("status");
  });

  it("is the project's own task, even if an argument or a network has the name of one of ours", () => {
    expect(requestedBy("report --tag deploy --json")).to.equal("report");
    expect(requestedBy("report status --json")).to.equal("report");
    expect(requestedBy("--network fund report --json")).to.equal("report");
  });
});
