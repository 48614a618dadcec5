import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { stringify } from "yaml";
import { diagnose } from "../../../relayer/app/doctor/doctor";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { openContext } from "../../../relayer/app/openContext";
import { startRelayer } from "../../../relayer/app/startRelayer";
import { openForDiagnosis } from "../../../relayer/app/status/diagnosisStore";
import { readStatus, statusLines } from "../../../relayer/app/status/relayerStatus";
import type { RelayerConfig, RollupConfig } from "../../../relayer/config/config";
import { replicaSchema } from "../../../relayer/layer2/replica/replicaSchema";
import type { Context } from "../../../relayer/role/role";
import { STORE_SCHEMA } from "../../../relayer/store/storeSchema";
import type { RelayerError } from "../../../runtime/errors";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { filesIn } from "../../support/backups";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { failure } from "../../support/expectError";
import { useCodeOf2, useUnknownCode } from "../../support/otherReleases";
import { storeAtVersion } from "../../support/store/versions";
import { temporaryFolder } from "../../support/temporaryFolder";
import { deployed, type TasksFixture } from "../../tasks/support";

const CHAIN_ID = 31_337n;
/** The version of the store that 2.0.0 wrote. */
const VERSION_OF_2 = 5;
const log = createLog({ operator: "one", level: "silent" }, process.stdout);
const { signal } = new AbortController();

describe("A relayer that meets the contracts or stores of another release", () => {
  let fixture: TasksFixture;
  let endpoint: InProcessEndpoint;
  let folder: string;
  let isDown: boolean;
  let closables: Closable[];

  beforeEach(async () => {
    fixture = await deployed();
    folder = temporaryFolder("other-release-");
    isDown = false;
    closables = [];
    endpoint = await startInProcessEndpoint((_, result) => (isDown ? Promise.reject(new Error("down")) : result));
  });
  afterEach(async () => {
    for (const { close } of closables) await close();
    await endpoint.stop();
  });

  function configOf(roles: object): RelayerConfig {
    const chains = [{ name: "home", deployment: fixture.file, rpcUrls: [endpoint.url], finality: "latest" }];
    const sending = { send: true, sender: { privateKey: id("sender") } };
    return parseConfig(stringify({ operator: "one", chains, roles, ...sending, api: { port: 0 } }), folder);
  }
  const replicaOf = ({ rollup }: RelayerConfig): string => join((rollup as RollupConfig).directory, "state.sqlite");
  const open = (config: RelayerConfig): Promise<Context> => openContext(config, log, undefined, closables);

  /** Returns the error of a start that has left every file as it was, and has created none. */
  async function refusal(config: RelayerConfig): Promise<RelayerError> {
    const before = filesIn(folder);
    const error = await failure(startRelayer(config, log, undefined));
    expect(filesIn(folder)).to.deep.equal(before);
    return error;
  }

  it("refuses the contracts of 2.0.0 before it migrates its database, while doctor reports both", async () => {
    const config = configOf({ challenger: true });
    await storeAtVersion(config.store, STORE_SCHEMA, VERSION_OF_2);
    await useCodeOf2("Gateway", fixture.deployment.deploymentFile);
    const error = await refusal(config);
    expect(error.code).to.equal("CONTRACTS_INCOMPATIBLE");
    expect(error.context).to.include({ release: "2.0.0" });
    const findings = await diagnose(config, { prompt: undefined, warn: () => undefined }, signal);
    const naming = findings.filter(({ ok, detail }) => !ok && detail.includes("2.0.0"));
    expect(naming.map(({ subject }) => subject)).to.deep.equal(["home", "store"]);
  });

  it("checks only the contracts that its roles use", async () => {
    await useUnknownCode("Rollup", fixture.deployment.deploymentFile);
    await useUnknownCode("Marketplace", fixture.deployment.deploymentFile);
    expect((await refusal(configOf({ challenger: true }))).context).to.include({ name: "Rollup" });
    const { readers } = await open(configOf({ watchtower: true }));
    expect((await readers.get(CHAIN_ID)?.finalized(signal))?.number).to.be.greaterThan(0n);
  });

  it("refuses a database of 2.0.0 without migrating it, even while the chain is unreachable", async () => {
    const config = configOf({ challenger: true });
    await storeAtVersion(config.store, STORE_SCHEMA, VERSION_OF_2);
    isDown = true;
    const error = await refusal(config);
    expect(error.code).to.equal("STORE_INCOMPATIBLE");
    expect(error.message).to.contain("2.0.0");
  });

  it("still reports the chain's status if its database belongs to another release", async () => {
    for (const version of [VERSION_OF_2, STORE_SCHEMA.migrations.length + 1]) {
      const location = { sqlite: join(folder, `${version}.sqlite`) };
      await storeAtVersion(location, STORE_SCHEMA, version);
      const before = filesIn(folder);
      const { store, problems } = await openForDiagnosis(location);
      const accounts = { signer: undefined, sender: undefined };
      const lines = statusLines(await readStatus(configOf({ challenger: true }), store, accounts, signal));
      await store.close();
      expect(lines.filter((line) => line.startsWith("home rollup"))).not.to.have.length(0);
      expect(problems).to.have.length(1);
      expect(filesIn(folder)).to.deep.equal(before);
    }
  });

  it("starts while the chain is unreachable, but neither reads nor sends if it then has the contracts of 2.0.0", async () => {
    await useCodeOf2("Gateway", fixture.deployment.deploymentFile);
    isDown = true;
    const { readers, txManagers } = await open(configOf({ challenger: true }));
    isDown = false;
    const attempts = [readers.get(CHAIN_ID)?.finalized(signal), txManagers.get(CHAIN_ID)?.prices(signal)];
    const errors = await Promise.all(attempts.map((attempt) => failure(attempt as Promise<unknown>)));
    for (const { message } of errors) expect(message).to.contain("2.0.0");
  });

  it("creates no database if its layer 2 state is newer", async () => {
    const config = configOf({ challenger: true });
    const schema = replicaSchema("");
    await storeAtVersion({ sqlite: replicaOf(config) }, schema, schema.migrations.length + 1);
    expect((await refusal(config)).code).to.equal("DATA_TOO_NEW");
  });

  it("creates no database if its layer 2 state belongs to another rollup", async () => {
    const config = configOf({ challenger: true });
    await storeAtVersion({ sqlite: replicaOf(config) }, replicaSchema(""), 1, [
      "insert into state values ('56', '0x', 0)",
    ]);
    expect((await refusal(config)).code).to.equal("STORE_INCOMPATIBLE");
  });

  for (const [problem, manifest, code] of [
    ["is newer", { version: 2 }, "DATA_TOO_NEW"],
    [
      "belongs to another rollup",
      { version: 1, scope: "56:0x", files: ["a"], checkpoints: [{ batch: "0", file: "b", next: "a" }] },
      "STORE_INCOMPATIBLE",
    ],
  ] as const) {
    it(`creates no database if the sequencer's log ${problem}`, async () => {
      const config = configOf({ sequencer: true });
      const directory = config.rollup?.sequencer?.directory as string;
      mkdirSync(directory, { recursive: true });
      writeFileSync(join(directory, "manifest.json"), JSON.stringify(manifest));
      expect((await refusal(config)).code).to.equal(code);
    });
  }
});
