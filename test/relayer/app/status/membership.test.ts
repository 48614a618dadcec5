import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat } from "ethers";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { headerDigest } from "../../../../protocol/crosschain/header";
import { ChainAccess } from "../../../../relayer/app/chainAccess";
import { relayerChecks } from "../../../../relayer/app/checks/relayerChecks";
import { runCheck } from "../../../../relayer/app/checks/stateCheck";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import { readStatus, statusLines } from "../../../../relayer/app/status/relayerStatus";
import { Store } from "../../../../relayer/store/store";
import { isoTime } from "../../../../runtime/isoTime";
import { CheckMetrics } from "../../../../runtime/metrics/checkMetrics";
import { systemClock } from "../../../../runtime/systemClock";
import type { Deployment } from "../../../../deploy/deployment";
import { signDigest } from "../../../support/contracts/crosschain";
import { header } from "../../../support/contracts/validators";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { namedWallet } from "../../../support/namedWallet";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters, deployRunningHome, parts } from "../../../support/scenes/deployment";
import { listen, type Listening } from "../../../support/endpoints/loopback";
import { temporaryFolder } from "../../../support/temporaryFolder";

describe("relayer status command: the operator's own validator", () => {
  let endpoint: InProcessEndpoint;
  let store: Store;
  /** Stands in for the relayer's process, which is ready as it is when its monitor runs. */
  let ownProcess: Listening;
  before(async () => {
    endpoint = await startInProcessEndpoint();
    const ready = JSON.stringify({ ready: true, reasons: [] });
    ownProcess = await listen(({ url }, response) =>
      url === "/ready" ? response.end(ready) : response.writeHead(404).end(),
    );
    store = await Store.open({ sqlite: ":memory:" });
  });
  after(async () => {
    await store.close();
    await endpoint.stop();
    await ownProcess.stop();
  });

  /** Returns what `status` prints, and what the monitor of a relayer with the same configuration reports. */
  async function observe({ deploymentFile }: Deployment, { privateKey, address } = attesters()[0]!) {
    const folder = temporaryFolder("membership-");
    writeFileSync(join(folder, "home.json"), JSON.stringify(deploymentFile));
    const chains = [{ name: "home", deployment: "home.json", rpcUrls: [endpoint.url], finality: "latest" }];
    const api = { port: Number(new URL(ownProcess.url).port) };
    const file = { operator: "one", roles: { attestor: true }, chains, signer: { privateKey }, api };
    const config = parseConfig(stringify(file), folder);
    const { signal } = new AbortController();
    const lines = statusLines(await readStatus(config, store, { signer: address, sender: undefined }, signal));

    const metrics = new CheckMetrics();
    const problems = [] as string[];
    const access = new Map(config.chains.map((chain) => [chain.chainId, new ChainAccess(chain)]));
    const { balances, schedules } = store;
    const deps = {
      access,
      signers: [address],
      sender: undefined,

      balances,
      schedules,
      clock: systemClock,
    };
    for (const check of relayerChecks(config, deps)) {
      const reading = await runCheck(check, signal);
      await reading.record?.(metrics);
      expect(lines).to.include.members(reading.problems.map(({ message }) => `! ${message}`));
      // No relayer runs at the validators' URLs.
      problems.push(...reading.problems.map(({ name }) => name).filter((name) => name !== "QuorumWithoutReserve"));
    }
    const line = lines.find((each) => each.includes("home: this validator"));
    return { line, lines, problems, metrics: (await metrics.registry.metrics()).split("\n") };
  }

  it("reports an inactive validator with its deadline to rejoin, even while its key is still in the signer set", async () => {
    const deployment = await loadFixture(deployRunningHome);
    const operator = (await parts()).operators[0]!;
    const registry = deployment.validatorRegistry!.connect(operator);
    const active = await observe(deployment);
    expect(active.line).to.match(/^home: .* is active$/);
    expect(active.problems).to.deep.equal([]);
    expect(active.metrics).to.include.members([
      'relayer_validator_status{chain="31337"} 2',
      'relayer_validator_return_deadline_timestamp_seconds{chain="31337"} 0',
      'relayer_quorum_reserve{chain="31337"} -2',
    ]);
    await registry.revoke();
    const inactive = await observe(deployment);
    const deadline = await registry.closableAt(operator);
    expect(inactive.line)
      .to.match(/^! .*npx hardhat validator:unjail --network localhost$/)
      .and.contain(isoTime(deadline));
    expect(inactive.problems).to.deep.equal(["ValidatorRemoved"]);
    expect(inactive.metrics).to.include(
      `relayer_validator_return_deadline_timestamp_seconds{chain="31337"} ${deadline}`,
    );
  });

  it("reports slashing evidence against the validator until the case is closed", async () => {
    const deployment = await loadFixture(deployRunningHome);
    const validator = await (await parts()).operators[0]!.getAddress();
    const evidence = { validator, offense: "false_rotation", statements: [], excerpt: undefined };
    await store.evidence.add({ ...evidence, isOwn: true, foundAt: 0 });
    const line = async () =>
      (await observe(deployment)).lines.find((each) => each.includes(`own validator ${validator}`));
    expect(await line()).to.match(/^! /);
    await store.evidence.close(validator, "slashed", 0);
    expect(await line()).to.equal(undefined);
  });

  it("reports a signing key that no validator has registered", async () => {
    const { line, problems } = await observe(await loadFixture(deployRunningHome), namedWallet("unregistered key"));
    expect(line).to.match(/^! .*validator:register/);
    expect(problems).to.deep.equal(["SignerNotInSet", "ValidatorNotActive"]);
  });

  it("reports LivenessChecksMissed after three misses in the current period, or after one if earlier periods had many", async () => {
    const deployment = await loadFixture(deployRunningHome);
    const liveness = deployment.liveness!;
    const set = attesters().toSorted((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1));
    const slotSeconds = (await liveness.PERIOD()) / (await liveness.SLOTS());
    const miss = async (count: number): Promise<void> => {
      for (let missed = 0; missed < count; missed++) {
        const shown = header({ source: 31_337n, sourceBlock: BigInt(await time.latestBlock()), epoch: 1n });
        const digest = headerDigest(shown, { chainId: REMOTE_CHAIN, gateway: REMOTE_GATEWAY });
        await liveness.openCheck(
          REMOTE_CHAIN,
          shown,
          0b1110,
          concat(set.slice(1).map((key) => signDigest(key, digest))),
        );
        await time.increaseTo(((await liveness.currentSlot()) + 1n) * slotSeconds);
      }
    };
    const closeAll = async (): Promise<void> => {
      const last = (await liveness.currentSlot()) / (await liveness.SLOTS());
      await time.increase((await liveness.PERIOD()) + (await liveness.GRACE()));
      while ((await liveness.openPeriod()) <= last) await liveness.closePeriod();
    };
    const problemsOf = async (key = set[0]!) => (await observe(deployment, key)).problems;

    await miss(2);
    expect(await problemsOf()).to.deep.equal([]);
    await miss(1);
    expect([await problemsOf(), await problemsOf(set[1])]).to.deep.equal([["LivenessChecksMissed"], []]);
    await miss(12);
    await closeAll();
    expect(await problemsOf()).to.deep.equal([]);
    await miss(1);
    const { problems, metrics } = await observe(deployment, set[0]);
    expect(problems).to.deep.equal(["LivenessChecksMissed"]);
    expect(metrics).to.include.members([
      'relayer_validator_missed_checks{chain="31337",period="closed"} 15',
      'relayer_validator_missed_checks{chain="31337",period="open"} 1',
    ]);
  });
});
