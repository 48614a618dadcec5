import { resolve } from "node:path";
import { expect } from "chai";
import { LANE_FEES } from "../../../deploy/parameters/lanes";
import { startLocalNetwork, type LocalNetwork } from "../../../devnet/network";
import { temporaryFolder } from "../../support/temporaryFolder";
import { Terminal } from "../../support/processes/terminal";
import { commandsUnder } from "../../support/commandsUnder";

const DOCUMENT = "docs/guides/deploy/bridge-token.md";

describe("The local commands in docs/guides/deploy/bridge-token.md", () => {
  let network: LocalNetwork;
  before(async () => {
    network = await startLocalNetwork({
      directory: temporaryFolder("bridge-"),
      operators: 4,
      blockTime: 0.45,
      pollMs: 1_500,
      laneFees: LANE_FEES,
      onProgress: () => undefined,
    });
  });
  after(() => network?.stop());

  it("bridge 100 COS to the remote chain and 40 COS back", async () => {
    const [environment, ...others] = await commandsUnder(DOCUMENT, "Try it locally");
    expect(environment).to.match(/^\. \.data\/local\/environment\.sh( |$)/);
    const user = new Terminal(resolve(), [`. ${network.environment}`, ...others].join("\n"));
    const [code] = await user.ended;
    expect(code, user.output).to.equal(0);
    expect(user.output.match(/^ {2}arrived$/gm)).to.have.lengthOf(2);
    expect(user.output).to.contain("Move 100.0 COS to").and.contain("Move 40.0 COS to");
  });
});
