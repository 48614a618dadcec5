import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { stringify } from "yaml";
import type { Deployment } from "../../../deploy/deployment";
import { ChainAccess } from "../../../relayer/app/chainAccess";
import { keyFindings } from "../../../relayer/app/doctor/keyFindings";
import { signConsent } from "../../../relayer/app/keyConsent";
import { readKeyRotation } from "../../../relayer/app/keyRotation";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { openContext } from "../../../relayer/app/openContext";
import { readStatus, statusLines } from "../../../relayer/app/status/relayerStatus";
import type { RelayerConfig } from "../../../relayer/config/config";
import { Store } from "../../../relayer/store/store";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { codeOf } from "../../support/failures";
import { namedWallet } from "../../support/namedWallet";
import { attesters, deployRunningHome, parts } from "../../support/scenes/deployment";
import { startRemoteSigner, startSignerStub, type RemoteSigner } from "../../support/scenes/signerStub";
import { temporaryFolder } from "../../support/temporaryFolder";

const { signal } = new AbortController();
const OPTIONS = { prompt: undefined, warn: () => undefined };

describe("Relayer: rotating the signing key to a remote signer", () => {
  const old = attesters()[0]!;
  const next = namedWallet("the next signing key");
  const keys = { signer: old.address, nextSigner: next.address };
  let endpoint: InProcessEndpoint;
  let store: Store;
  let signer: RemoteSigner;
  let deployment: Deployment;
  let config: RelayerConfig;

  beforeEach(async () => {
    deployment = await loadFixture(deployRunningHome);
    endpoint = await startInProcessEndpoint();
    signer = await startRemoteSigner(next);
    store = await Store.open({ sqlite: ":memory:" });
    const folder = temporaryFolder("key-rotation-");
    writeFileSync(join(folder, "home.json"), JSON.stringify(deployment.deploymentFile));
    const file = {
      operator: "one",
      roles: { attestor: true },
      api: { port: 0 },
      chains: [{ name: "home", deployment: "home.json", rpcUrls: [endpoint.url], finality: "latest" }],
      signer: { privateKey: old.privateKey },
      nextSigner: signer.source,
    };
    config = parseConfig(stringify(file), folder);
  });
  afterEach(() => Promise.all([store.close(), endpoint.stop(), signer.stop()]));

  const stageWith = async (held: Parameters<typeof readKeyRotation>[1] = keys) =>
    (await readKeyRotation([new ChainAccess(config.chains[0]!)], held, signal))?.stage;
  const status = () => readStatus(config, store, { ...keys, sender: undefined }, signal).then(statusLines);
  const failedChecks = async () =>
    (await keyFindings(config, OPTIONS, signal)).filter(({ ok }) => !ok).map(({ subject }) => subject);

  it("reports the old key as removable only after every signer set that contains it has expired", async () => {
    const owner = (await parts()).operators[0]!;
    const registry = deployment.validatorRegistry!.connect(owner);
    expect([await stageWith(), await stageWith({ signer: old.address })]).to.deep.equal(["unregistered", undefined]);

    const { signer: address, consent } = await signConsent(config, await owner.getAddress(), OPTIONS);
    await registry.setSigner(address, consent);
    expect([await stageWith(), await stageWith({ signer: old.address })]).to.deep.equal(["switching", "misconfigured"]);

    await time.increaseTo(Math.max(Number(await registry.publishableFrom()), (await time.latest()) + 1));
    await registry.publishEpoch();
    expect([await stageWith(), await failedChecks()]).to.deep.equal(["switching", []]);

    await time.increaseTo((await deployment.gateway.epochValidUntil(1n)) + 1n);
    expect([await stageWith(), await stageWith({ signer: next.address })]).to.deep.equal(["complete", undefined]);
    const lines = await status();
    expect(lines).to.include(`  ${next.address} (this operator)`);
    expect(lines.filter((line) => line.includes(old.address)).join())
      .to.contain("can be removed")
      .and.not.contain("!");
  });

  /** Registers a key for the first validator. */
  async function register({ privateKey }: { readonly privateKey: string }): Promise<void> {
    const owner = (await parts()).operators[0]!;
    const given = await signConsent({ ...config, nextSigner: { privateKey } }, await owner.getAddress(), OPTIONS);
    await deployment.validatorRegistry!.connect(owner).setSigner(given.signer, given.consent);
  }

  /** Publishes the next epoch, and waits until the one before it has expired. */
  async function publish(): Promise<void> {
    const { gateway, validatorRegistry: registry } = deployment;
    await time.increaseTo(Math.max(Number(await registry!.publishableFrom()), (await time.latest()) + 1));
    await registry!.publishEpoch();
    await time.increaseTo((await gateway.epochValidUntil((await gateway.currentEpoch()) - 1n)) + 1n);
  }

  it("advises keeping the second key, which is still in the signer set, if a third key has been registered", async () => {
    const summary = async () => (await readKeyRotation([new ChainAccess(config.chains[0]!)], keys, signal))?.summary;
    await register(namedWallet("a key that was registered by mistake"));
    expect(await summary()).to.contain("Set nextSigner to that key");
    await register(next);
    await publish();
    await register(namedWallet("a third signing key"));
    expect(await summary()).to.contain(`${next.address} is still needed, so move the value of nextSigner to signer`);
  });

  it("does not report the rotation as complete while a gateway is still at an epoch from before the old key was replaced", async () => {
    await register(next);
    await publish();
    const home = new ChainAccess(config.chains[0]!);
    const behind = new ChainAccess(config.chains[0]!);
    behind.currentEpoch = async () => ({ epoch: 1n, validUntil: 0n, signers: [attesters()[1]!.address] });
    expect((await readKeyRotation([home], keys, signal))?.stage).to.equal("complete");
    expect((await readKeyRotation([home, behind], keys, signal))?.summary).to.contain("is still at epoch 1");
  });

  it("throws SIGNER_UNAVAILABLE when registering a signer that cannot sign rotations, and reports that signer in doctor", async () => {
    const clef = await startSignerStub(next, "clef");
    config = { ...config, nextSigner: { ...signer.source, rpc: clef.url } };
    const outcomes = [await codeOf(signConsent(config, old.address, OPTIONS)), await failedChecks()];
    await clef.stop();
    expect(outcomes).to.deep.equal(["SIGNER_UNAVAILABLE", ["nextSigner"]]);
  });

  it("reports an unavailable nextSigner in status and doctor, and still starts", async () => {
    signer.isDown = true;
    expect((await status()).filter((line) => line.startsWith("! nextSigner:"))).to.have.length(1);
    expect(await failedChecks()).to.deep.equal(["nextSigner"]);

    const log = createLog({ operator: "one", level: "silent" }, process.stdout);
    const closables: Closable[] = [];
    const { signers } = await openContext(config, log, undefined, closables);
    for (const { close } of closables) await close();
    expect(signers.map(({ address }) => address)).to.deep.equal([old.address, next.address]);
    const twice = { ...config, nextSigner: config.signer };
    expect(await codeOf(openContext(twice, log, undefined, []))).to.equal("CONFIG_INVALID");
  });
});
