import { expect } from "chai";
import { id } from "ethers";
import { stringify } from "yaml";
import { freePort } from "../../../devnet/nodes/nodes";
import { fallbackWarnings, forkWarnings, watchForks } from "../../../relayer/app/hardForks";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { startRelayer } from "../../../relayer/app/startRelayer";
import { readStatus, statusLines } from "../../../relayer/app/status/relayerStatus";
import type { ChainConfig, RelayerConfig } from "../../../relayer/config/config";
import { Store } from "../../../relayer/store/store";
import { UnknownForks } from "../../../runtime/chain/unknownForks";
import type { RelayerError } from "../../../runtime/errors";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import { systemClock } from "../../../runtime/systemClock";
import { statusFindings } from "../../../services/supervisor/doctor/siteFindings";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { listenForRpc, type Listening } from "../../support/endpoints/loopback";
import { siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";
import geth from "../../vectors/geth-amsterdam.json";

const { signal } = new AbortController();
const CONTRACT = `0x${"cc".repeat(20)}`;
const HOME = { ValidatorRegistry: CONTRACT, Rollup: CONTRACT, RollupVault: CONTRACT, StateChannels: CONTRACT };
const FORK_TIME = geth.config.next.activationTime;
const reportOf = (chain: ChainConfig) => new UnknownForks(chain, systemClock).ask(signal);
const votes = { trustedBlock: id("block") };
const key = { keystore: "key.json" };

describe("Relayer: hard fork settings and quorumFallback (trusting an RPC quorum instead of BSC votes)", () => {
  /** The `eth_config` result of each endpoint. An endpoint without one rejects the call, as it does all others. */
  let results: unknown[];
  let endpoints: Listening[];

  before(async () => {
    const serve = (at: number) =>
      listenForRpc(async ({ method }) =>
        method === "eth_config" && results[at] !== undefined ? results[at] : Promise.reject({ code: -32_601 }),
      );
    endpoints = await Promise.all([0, 1].map(serve));
  });
  beforeEach(() => {
    results = [];
  });
  after(() => Promise.all(endpoints.map((each) => each.stop())));

  const providers = () => endpoints.map(({ url }, at) => ({ url, operator: `provider-${at}` }));
  const chainFile = ({ chainId = 56, contracts = HOME, ...change }: Record<string, unknown>) => ({
    name: "bsc",
    deployment: writeDeploymentFile(chainId as number, contracts as typeof HOME),
    rpcUrls: providers(),
    votes,
    ...change,
  });
  const configOf = (chain: Record<string, unknown> = {}, change: object = {}): RelayerConfig =>
    parseConfig(stringify({ operator: "one", chains: [chainFile(chain)], ...change }), temporaryFolder("forks-"));
  const chainOf = (chain: Record<string, unknown> = {}): ChainConfig => configOf(chain).chains[0] as ChainConfig;
  const siteWith = async (chain: Record<string, unknown>) =>
    siteOf({
      chains: [chainFile(chain)],
      monitor: { port: await freePort() },
      sequencer: { sender: key },
      sponsor: { sender: key },
    });

  /** Returns the keys that a configuration is rejected for. */
  function rejected(chain: Record<string, unknown>, change?: object): readonly string[] {
    try {
      configOf(chain, change);
      return [];
    } catch (error) {
      return ((error as RelayerError).context.problems as string[]).map((problem) => problem.split(":")[0] as string);
    }
  }

  /** Runs the watcher once for each list of `eth_config` results. */
  async function watch(chain: ChainConfig, rounds: unknown[][]): Promise<{ metrics: string; lines: string[] }> {
    const metrics = new Metrics();
    const lines = [] as string[];
    const end = new AbortController();
    const log = createLog({ operator: "one", level: "warn" }, { write: (line) => void lines.push(line) });
    results = rounds.shift() ?? [];
    const sleep = async (): Promise<void> => {
      if (rounds.length === 0) end.abort();
      else results = rounds.shift()!;
    };
    await watchForks([chain], { log, metrics, clock: { ...systemClock, sleep } }, end.signal);
    return { metrics: await metrics.registry.metrics(), lines };
  }

  it("merges configured forks with the built-in ones, for a relayer and for a site", async () => {
    const forks = [
      { name: "Later", time: 1_900_000_000, voteInterval: 2 },
      { name: "pasteur", time: 1_800_000_000 },
    ];
    const merged = chainOf({ forks }).forks;
    expect(merged.map(({ name }) => name)).to.deep.equal(["Fermi", "Mendel", "Jenner", "pasteur", "Later"]);
    const site = await siteWith({ forks });
    for (const config of [site.sequencer, site.sponsor.relayer]) expect(config?.chains[0]?.forks).to.deep.equal(merged);
  });

  it("rejects a fork time in milliseconds, a duplicate fork name, and vote settings for a chain without finality votes", () => {
    const fork = { name: "Next", time: 1_900_000_000 };
    expect(rejected({ forks: [{ ...fork, time: 1_000 * fork.time }] })).to.deep.equal(["chains.0.forks.0.time"]);
    expect(rejected({ forks: [fork, fork] })).to.deep.equal(["chains.0.forks.1.name"]);
    const other = { chainId: 9_700, votes: undefined };
    expect(rejected({ ...other, forks: [fork] })).to.deep.equal([]);
    expect(rejected({ ...other, forks: [{ ...fork, voteInterval: 2 }] })).to.deep.equal(["chains.0.forks.0"]);
    expect(rejected({ ...other, quorumFallback: true })).to.deep.equal(["chains.0.quorumFallback"]);
  });

  it("stores the known BLS keys with the last verified BSC epoch, so that they survive a restart", async () => {
    const store = await Store.open({ sqlite: ":memory:" });
    const memory = store.followedEpochs.memoryOf(56n);
    const epoch = { ...votes, number: 2_000n, hash: id("epoch"), keys: ["0x01", "0x02"] };
    await memory.save({ ...epoch, number: 1_000n, keys: [] });
    await memory.save(epoch);
    expect(await memory.load()).to.deep.equal(epoch);
    await store.close();
  });

  it("warns about an upcoming fork in one node's eth_config response until the configuration lists that fork", async () => {
    results = [{ ...geth.config, next: null, last: null }, geth.config];
    expect(await reportOf(chainOf())).to.deep.equal({ responses: 2, unknownAt: FORK_TIME });
    expect((await forkWarnings([chainOf()], signal)).join()).to.include(`${FORK_TIME}`);
    expect(await forkWarnings([chainOf({ forks: [{ name: "Amsterdam", time: FORK_TIME }] })], signal)).to.be.empty;
  });

  it("finds an unknown fork that follows a known one, and ignores a malformed eth_config response", async () => {
    const pasteur = { activationTime: chainOf().forks.at(-1)?.time };
    results = [{ next: pasteur, last: geth.config.last }, { next: { activationTime: 1e15 } }];
    expect(await reportOf(chainOf())).to.deep.equal({ responses: 1, unknownAt: FORK_TIME });
  });

  it("knows Jenner on BSC and Hooke only on its testnet, and reports an active fork that it does not know", async () => {
    const unknownAt = async (chainId: number, activationTime: number) => {
      results = [{ current: { activationTime } }];
      return (await reportOf(chainOf({ chainId }))).unknownAt;
    };
    const hooke = 1_797_834_600;
    expect(await unknownAt(56, 1_796_697_000)).to.equal(undefined);
    expect(await unknownAt(97, 1_793_241_000)).to.equal(undefined);
    expect(await unknownAt(97, hooke)).to.equal(undefined);
    expect(await unknownAt(56, hooke)).to.equal(hooke);
  });

  it("reports the active fork of a chain without listed forks only while it is recent", async () => {
    const chain = chainOf({ chainId: 9_700, votes: undefined });
    const yesterday = Math.floor(Date.now() / 1_000) - 86_400;
    results = [{ current: { activationTime: yesterday - 30 * 86_400 } }, { current: { activationTime: yesterday } }];
    expect(await reportOf(chain)).to.deep.equal({ responses: 2, unknownAt: yesterday });
  });

  it("warns that it cannot detect upcoming forks if no RPC endpoint supports eth_config", async () => {
    expect((await forkWarnings([chainOf()], signal)).join()).to.include("eth_config");
  });

  it("keeps reporting an unknown fork during an outage, and stops when the nodes no longer list it", async () => {
    const series = 'relayer_unknown_fork_timestamp_seconds{chain="56"}';
    expect((await watch(chainOf(), [[geth.config], []])).metrics).to.include(`${series} ${FORK_TIME}\n`);
    expect((await watch(chainOf(), [[geth.config], [{ next: null }]])).metrics).to.include(`${series} 0\n`);
    const partialOutage = [
      [geth.config, {}],
      [undefined, {}],
    ];
    expect((await watch(chainOf(), partialOutage)).metrics).to.include(`${series} ${FORK_TIME}\n`);
  });

  it("requires two RPC providers or the operator's own node for quorumFallback, also in a site's configuration", async () => {
    const [first] = providers();
    expect(rejected({ rpcUrls: [first] })).to.deep.equal([]);
    expect(rejected({ quorumFallback: true, rpcUrls: [first] })).to.deep.equal(["chains.0.rpcUrls"]);
    expect(rejected({ quorumFallback: true, quorum: 1 })).to.deep.equal(["chains.0.quorum"]);
    expect(rejected({ quorumFallback: true, rpcUrls: [{ ...first, own: true }] })).to.deep.equal([]);
    const error = await siteWith({ quorumFallback: true, rpcUrls: [first] }).catch((thrown: unknown) => thrown);
    expect(error).to.have.property("code", "CONFIG_INVALID");
    expect(chainOf({ quorumFallback: true }).votes).to.equal(undefined);
  });

  it('rejects the finality setting "safe" wherever a reorg could get the validator slashed', () => {
    const certifier = { roles: { certifier: true }, signer: key };
    const safe = { chainId: 9_700, votes: undefined, finality: "safe" };
    expect(rejected(safe, certifier)).to.deep.equal(["chains.0.finality"]);
    expect(rejected(safe, { roles: { attestor: true, certifier: false }, signer: key })).to.include(
      "chains.0.finality",
    );
    expect(rejected({ finality: "safe", quorumFallback: true })).to.deep.equal(["chains.0.finality"]);
    expect(rejected(safe)).to.deep.equal([]);
    expect(rejected({ finality: "safe" }, certifier)).to.deep.equal([]);
  });

  it("exposes quorumFallback in the metrics, and logs a warning on every fork check", async () => {
    const { metrics, lines } = await watch(chainOf({ quorumFallback: true }), [[], []]);
    expect(lines).to.have.length(2);
    expect(fallbackWarnings([chainOf()], metrics)).to.have.length(1);
    expect(fallbackWarnings([chainOf()], (await watch(chainOf(), [[]])).metrics)).to.deep.equal([]);
  });

  it("shows a warning in the status command while a process started with quorumFallback runs, even if the setting was since removed", async () => {
    const settings = { roles: { watchtower: true }, api: { port: await freePort() } };
    const fallback = configOf({ quorumFallback: true, votes: undefined, contracts: { StateChannels: CONTRACT } });
    const config = { ...fallback, roles: { ...fallback.roles, ...settings.roles } };
    const log = createLog({ operator: "one", level: "silent" }, process.stdout);
    const relayer = await startRelayer({ ...config, api: { ...config.api, ...settings.api } }, log, undefined);
    const end = new AbortController();
    const store = await Store.open({ sqlite: ":memory:" });
    // The first part is the monitor.
    const monitoring = relayer.parts[0]?.(end.signal);
    const edited = configOf({ contracts: {} }, { api: settings.api });
    const shown = async (): Promise<readonly string[]> =>
      statusLines(await readStatus(edited, store, { signer: undefined, sender: undefined }, signal)).filter((line) =>
        /^! .*quorumFallback/.test(line),
      );
    try {
      expect(await shown()).to.have.length(1);
    } finally {
      end.abort();
      await monitoring;
      for (const { close } of relayer.closables) await close();
    }
    expect(await shown()).to.deep.equal([]);
    await store.close();
  });

  it("fails a site's status check for as long as quorumFallback is configured", async () => {
    const failed = async (quorumFallback: boolean): Promise<boolean> =>
      (await statusFindings(await siteWith({ quorumFallback }), signal)).some(
        ({ ok, detail }) => !ok && detail.includes("quorumFallback"),
      );
    expect([await failed(true), await failed(false)]).to.deep.equal([true, false]);
  });
});
