import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { stringify } from "yaml";
import { renderFindings } from "../../../../relayer/app/doctor/doctor";
import type { Finding } from "../../../../relayer/app/doctor/finding";
import { speedFindings } from "../../../../relayer/app/doctor/speedFindings";
import { parseConfig } from "../../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../../relayer/config/config";
import type { MeasureMachine } from "../../../../relayer/layer2/speed/judgeMachine";
import { writeRollupDeployment } from "../../../support/deploymentFile";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { deployRollup } from "../../../support/layer2/rollup";
import { accountOf } from "../../../support/localAccounts";
import { temporaryFolder } from "../../../support/temporaryFolder";

const { signal } = new AbortController();
const unmeasured: MeasureMachine = () => expect.fail("the machine was measured");

function needing(share: number): MeasureMachine {
  return async () => ({ share, cores: 2, hasNativeRecovery: true });
}

describe("relayer doctor command: whether the machine can re-execute batches fast enough", () => {
  let endpoint: InProcessEndpoint;
  let fixture: Awaited<ReturnType<typeof deployRollup>>;
  let local: RelayerConfig;

  before(async () => {
    endpoint = await startInProcessEndpoint();
    fixture = await loadFixture(deployRollup);
    const deployment = await writeRollupDeployment(fixture);
    const settings = {
      operator: "challenger",
      roles: { challenger: true },
      send: true,
      chains: [{ name: "home", deployment, rpcUrls: [endpoint.url], finality: "latest" }],
      sender: { privateKey: accountOf(1).privateKey },
      store: { sqlite: "store.sqlite" },
    };
    local = parseConfig(stringify(settings), temporaryFolder("speed-doctor-"));
  });
  after(() => endpoint?.stop());

  function configOn(chainId: bigint): RelayerConfig {
    const chains = local.chains.map((chain) => ({ ...chain, chainId }));
    return { ...local, chains, rollup: { ...local.rollup!, chainId } };
  }

  const markOf = (findings: readonly Finding[]): string => renderFindings(findings).charAt(0);

  it("benchmarks the machine against the work rates stored in the Rollup contract", async () => {
    const onChain = await fixture.rollup.workRates();
    const measure: MeasureMachine = async (rates) => {
      expect(rates.gasPerMicro).to.equal(onChain.gasPerMicro);
      expect(rates.segmentMicros).to.equal(onChain.segmentMicros);
      return needing(0.4)(rates);
    };
    expect(markOf(await speedFindings(configOn(56n), measure, signal))).to.equal("✓");
  });

  it("warns without failing if keeping up with the rollup would take 68% of the machine's time", async () => {
    const findings = await speedFindings(configOn(56n), needing(0.68), signal);
    expect(findings.map(({ ok }) => ok)).to.deep.equal([true]);
    expect(markOf(findings)).to.equal("!");
  });

  it("fails on mainnet and warns on testnet if keeping up with the rollup would take 90% of the machine's time", async () => {
    expect(markOf(await speedFindings(configOn(56n), needing(0.9), signal))).to.equal("✗");
    expect(markOf(await speedFindings(configOn(97n), needing(0.9), signal))).to.equal("!");
  });

  it("fails if it cannot read the work rates from the Rollup contract", async () => {
    const config = configOn(56n);
    const rollup = { ...config.rollup!, address: accountOf(1).address };
    expect(markOf(await speedFindings({ ...config, rollup }, needing(0.4), signal))).to.equal("✗");
  });

  it("skips the benchmark on a local chain, or if the relayer does not follow the rollup", async () => {
    const roles = { ...local.roles, certifier: false, challenger: false, sequencer: false };
    expect(await speedFindings(local, unmeasured, signal)).to.deep.equal([]);
    expect(await speedFindings({ ...configOn(56n), roles }, unmeasured, signal)).to.deep.equal([]);
  });
});
