import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { describeStatus } from "../../../../relayer/app/status/relayerStatus";
import { Store } from "../../../../relayer/store/store";
import { isoTime } from "../../../../runtime/isoTime";
import type { Deployment } from "../../../../deploy/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { namedWallet } from "../../../support/namedWallet";
import { attesters, deployRunningHome, parts } from "../../../support/scenes/deployment";
import { temporaryFolder } from "../../../support/temporaryFolder";

describe("relayer status about its own validator", () => {
  let endpoint: InProcessEndpoint;
  let store: Store;
  before(async () => {
    endpoint = await startInProcessEndpoint();
    store = await Store.open({ sqlite: ":memory:" });
  });
  after(async () => {
    await store.close();
    await endpoint.stop();
  });

  async function lineOf(
    { deploymentFile }: Deployment,
    { privateKey, address } = attesters()[0]!,
    subject = "home: this validator",
  ) {
    const folder = temporaryFolder("membership-");
    writeFileSync(join(folder, "home.json"), JSON.stringify(deploymentFile));
    const chains = [{ name: "home", deployment: "home.json", rpcUrls: [endpoint.url], finality: "latest" }];
    const file = { operator: "one", roles: { attestor: true }, chains, signer: { privateKey }, api: { port: 0 } };
    const accounts = { signer: address, sender: undefined };
    const { signal } = new AbortController();
    const lines = await describeStatus(parseConfig(stringify(file), folder), store, accounts, signal);
    return lines.find((line) => line.includes(subject));
  }

  it("reports an inactive validator as a problem, with its deadline, while its key is still in the set", async () => {
    const deployment = await loadFixture(deployRunningHome);
    const operator = (await parts()).operators[0]!;
    const registry = deployment.validatorRegistry!.connect(operator);
    expect(await lineOf(deployment)).to.match(/^home: .* is active$/);
    await registry.revoke();
    expect(await lineOf(deployment))
      .to.match(/^! .*validator:unjail/)
      .and.contain(isoTime(await registry.closableAt(operator)));
  });

  it("reports open evidence against its own validator as a problem", async () => {
    const deployment = await loadFixture(deployRunningHome);
    const validator = await (await parts()).operators[0]!.getAddress();
    const evidence = { validator, offense: "false_rotation", statements: [], excerpt: undefined };
    await store.evidence.add({ ...evidence, isOwn: true, foundAt: 0 });
    expect(await lineOf(deployment, undefined, `own validator ${validator}`)).to.match(/^! /);
    await store.evidence.close(validator, "slashed", 0);
    expect(await lineOf(deployment, undefined, `own validator ${validator}`)).to.equal(undefined);
  });

  it("reports a signing key that no validator has registered", async () => {
    const deployment = await loadFixture(deployRunningHome);
    expect(await lineOf(deployment, namedWallet("unregistered key"))).to.match(/^! .*validator:register/);
  });
});
