import { expect } from "chai";
import { getAddress, parseEther } from "ethers";
import { artifacts } from "hardhat";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { inspect } from "node:util";
import { buildArtifacts } from "../../../../deploy/contracts";
import { interoperableAddress } from "../../../../protocol/crosschain/message";
import { HttpPeer } from "../../../../relayer/cassini/attestor/httpPeer";
import { loadConfig } from "../../../../relayer/app/loadConfig";
import type { RelayerConfig } from "../../../../relayer/config/config";
import { RelayerError } from "../../../../runtime/errors";
import { createLog } from "../../../../runtime/log/log";
import type { Attestation } from "../../../../runtime/ports";
import { startRelayer } from "../../../../relayer/app/startRelayer";
import { openPostgres } from "../../../../runtime/sql/postgres";
import type { Schema } from "../../../../relayer/store/schema";
import { ACCOUNTS, startLocalNetwork, type LocalChain, type LocalNetwork } from "../../../../devnet/network";
import type { RelayerProcess } from "../../../../devnet/relayerProcess";
import { createLinkedToken, type LinkedToken } from "../../../../devnet/tokens";
import { FaultyEndpoint, type Fault } from "../../../support/endpoints/faultyEndpoint";
import { startPostgres, type LocalPostgres } from "../../../support/store/postgres";
import { Random } from "../../../support/random";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../../support/until";
import { expectEachOnce } from "./eachOnce";

const GAS_LIMIT = 500_000n;
/** Time limit of a wait; generous, for a busy machine. */
const TIMEOUT_MS = 240_000;
/** Longest time that a request waits for its answer. */
const WAIT_MS = 20_000;

/** A transaction that an operator's account sent to a chain. */
interface Sent {
  readonly hash: string;
  readonly nonce: number;
}

describe("Relayer high availability: two instances and an API-only process on one PostgreSQL database", function () {
  this.timeout(3 * TIMEOUT_MS);
  const { signal } = new AbortController();
  const random = new Random(1);
  /** The hash of the latest exchange on each chain. */
  const lastSent = new Map<LocalChain, string>();
  /** The RPC endpoints of the two instances, by process name and chain name. */
  const endpoints = new Map<string, FaultyEndpoint>();
  let directory: string;
  let server: LocalPostgres;
  let database: string;
  let network: LocalNetwork;
  let gold: LinkedToken;
  let one: RelayerProcess;
  let two: RelayerProcess;
  let responding: RelayerProcess;

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), "shared-"));
    server = await startPostgres();
    database = await server.createDatabase("relayers");
    network = await startLocalNetwork({
      directory,
      operators: 4,
      blockTime: 0.2,
      pollMs: 600,
      // Signatures are compared with the state of their block, however old.
      retainedStates: 1_000_000,
      postgres: database,
      async endpointsOf(process, { name, node }) {
        if (!/-(first|second)$/.test(process)) return [node.url];
        const endpoint = await FaultyEndpoint.before(node.url);
        endpoints.set(`${process} ${name}`, endpoint);
        return [endpoint.url];
      },
      artifacts: buildArtifacts(resolve((await artifacts.getBuildInfoPaths())[0] ?? "", "../..")),
      onProgress: () => undefined,
    });
    one = network.relayers[0] as RelayerProcess;
    two = network.second as RelayerProcess;
    responding = network.responding as RelayerProcess;
    // Without it the operator's own signatures are needed for a quorum.
    await network.relayers[3]?.stop();
    gold = await createLinkedToken(network, "GOLD", "Game Gold");
  });

  after(async () => {
    await network?.stop();
    for (const endpoint of endpoints.values()) await endpoint.stop();
    await server?.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  const other = (chain: LocalChain): LocalChain => (chain === network.home ? network.remote : network.home);
  const both = (): readonly LocalChain[] => [network.home, network.remote];
  const tokenOn = (chain: LocalChain) => (chain === network.home ? gold.home : gold.remote);
  const holderOn = (chain: LocalChain) => chain.account(chain === network.home ? ACCOUNTS.alice : ACCOUNTS.bob);

  async function lane(chain: LocalChain) {
    return chain.deployment.gateway.laneState(other(chain).node.chainId);
  }

  async function send(chain: LocalChain, count: number): Promise<void> {
    const recipient = interoperableAddress(
      BigInt(other(chain).node.chainId),
      await holderOn(other(chain)).getAddress(),
    );
    for (let index = 0; index < count; index++) {
      const token = tokenOn(chain).connect(holderOn(chain));
      const { hash } = await token.qcpExchange(recipient, parseEther("1"), { gasLimit: GAS_LIMIT });
      lastSent.set(chain, hash);
    }
  }

  async function sendBothWays(count: number): Promise<void> {
    await Promise.all(both().map((chain) => send(chain, count)));
  }

  async function untilSettled(): Promise<void> {
    // A lane also looks settled while its next exchange is still waiting for a block.
    for (const [{ name, provider }, hash] of lastSent) {
      await until(
        `the last exchange on ${name} is mined`,
        async () => (await provider.getTransactionReceipt(hash)) !== null,
        LONG_WAIT,
      );
    }
    let seen: unknown;
    await until(
      "all messages are delivered and acknowledged",
      async () => {
        const [home, remote] = await Promise.all(both().map((chain) => lane(chain)));
        if (home === undefined || remote === undefined) return false;
        seen = [home, remote].map(({ outSeq, inSeq, ackSeq }) => `${outSeq} ${inSeq} ${ackSeq}`);
        const through = (from: typeof home, to: typeof home): boolean =>
          from.outSeq > 0n && to.inSeq === from.outSeq && from.ackSeq === from.outSeq;
        return through(home, remote) && through(remote, home);
      },
      { ...LONG_WAIT, details: () => `out, in, ack at home and away: ${String(seen)}` },
    );
  }

  /** Number of the two chains' accounts from which a process sends. */
  async function sendsOn({ url }: RelayerProcess): Promise<number> {
    const text = await fetch(`${url}/metrics`).then(
      (response) => response.text(),
      () => "",
    );
    return text.split("\n").filter((line) => /^relayer_sending\{.*\} 1$/.test(line)).length;
  }

  const untilSends = (relayer: RelayerProcess) =>
    until(`${relayer.name} sends on both chains`, async () => (await sendsOn(relayer)) === both().length, {
      ...LONG_WAIT,
      details: () => lastOutput(relayer),
    });

  const lastOutput = ({ directory, isRunning }: RelayerProcess): string =>
    `${isRunning() ? "runs" : "has ended"}: ${readFileSync(join(directory, "relayer.log"), "utf8").slice(-4_000)}`;

  const isReady = ({ url }: RelayerProcess): Promise<boolean> =>
    fetch(`${url}/ready`).then(
      ({ ok }) => ok,
      () => false,
    );

  /** Everything that the operator has signed of the lane from `source`, from the process that signs nothing itself. */
  async function responded(source: LocalChain, after = 0n, waitMs = 0): Promise<readonly Attestation[]> {
    const ends = { source: BigInt(source.node.chainId), target: BigInt(other(source).node.chainId) };
    const peer = new HttpPeer(responding.url);
    const found: Attestation[] = [];
    for (;;) {
      const from = found.at(-1)?.header.sourceBlock ?? after;
      const page = await peer.attestations({ ...ends, after: from, waitMs: found.length === 0 ? waitMs : 0 }, signal);
      if (page.length === 0) return found;
      found.push(...page);
    }
  }

  /** Transactions of an account on a chain, in the order of its blocks. */
  async function sentBy(account: string, { provider }: LocalChain): Promise<readonly Sent[]> {
    const sent: Sent[] = [];
    const head = await provider.getBlockNumber();
    for (let number = 0; number <= head; number++) {
      const block = await provider.getBlock(number, true);
      for (const { hash, nonce, from } of block?.prefetchedTransactions ?? []) {
        if (from === account) sent.push({ hash, nonce });
      }
    }
    return sent;
  }

  it("delivers every message exactly once while the instances are killed, suspended or cut off from the database [CHAIN-6]", async () => {
    // Bob learns of these only through deliveries.
    await send(network.home, 12);
    await until(
      "the remote chain has received 12 messages",
      async () => (await lane(network.remote)).inSeq === 12n,
      LONG_WAIT,
    );
    const idle = await Promise.all([one, two].map((relayer) => sendsOn(relayer)));
    expect(idle.reduce((sum, each) => sum + each)).to.equal(both().length);

    // Messages throughout, with the faults in between.
    const faults: readonly (() => Promise<void>)[] = [
      async () => {
        // The remaining process sends for both.
        await one.kill();
        await untilSends(two);
        await sendBothWays(1);
        await one.start();
      },
      async () => {
        // Replaced while it is paused, at an arbitrary point.
        two.signal("SIGSTOP");
        await untilSends(one);
        await sendBothWays(1);
        await delay(random.below(500));
        two.signal("SIGCONT");
        await until("the replaced relayer stops sending", async () => (await sendsOn(two)) === 0, LONG_WAIT);
      },
      async () => {
        // Both, one after the other.
        await two.kill();
        await sendBothWays(1);
        await delay(random.below(500));
        await one.kill();
        await Promise.all([one.start(), two.start()]);
      },
      () =>
        server.restart(async () => {
          await until(
            "no relayer is ready without the database",
            async () => !(await Promise.all([one, two, responding].map(isReady))).some(Boolean),
            LONG_WAIT,
          );
          await sendBothWays(1);
        }),
    ];
    for (const fault of faults) {
      await sendBothWays(2);
      await delay(random.below(700));
      await fault();
      await sendBothWays(1);
    }
    await until(
      "every relayer is ready again",
      async () => (await Promise.all([one, two, responding].map(isReady))).every(Boolean),
      LONG_WAIT,
    );
    await untilSettled();
    await untilItHasDelivered();
    await expectEachOnce(network, gold);
    await expectNothingSentTwice();
  });

  it("moves the leases away from a running instance whose endpoints fail, and sends nothing twice [CHAIN-6]", async () => {
    // A restart leaves both leases with the other instance.
    await two.stop();
    await untilSends(one);
    await two.start();
    const faults: readonly (readonly [LocalChain, Fault])[] = [
      [network.home, { kind: "hang" }],
      [network.remote, { kind: "lag", blocks: 1_000_000 }],
    ];
    for (const [{ name }, fault] of faults) endpoints.get(`${one.name} ${name}`)?.set(fault);
    try {
      await untilSends(two);
      await sendBothWays(2);
      await untilSettled();
    } finally {
      for (const endpoint of endpoints.values()) endpoint.set();
    }
    const metrics = await (await fetch(`${one.url}/metrics`)).text();
    expect(metrics.match(/^relayer_sender_handovers_total\{.*\} 1$/gm)).to.have.lengthOf(both().length);
    expect(await sendsOn(one)).to.equal(0);
    await untilItHasDelivered();
    await expectEachOnce(network, gold);
    await expectNothingSentTwice();
  });

  /** Sends on until the operator has delivered to both chains: a hash decides whose turn it is. */
  async function untilItHasDelivered(): Promise<void> {
    const engine = openPostgres<Schema>(database, () => undefined);
    const targets = engine.db
      .selectFrom("deliveries")
      .innerJoin("lanes", "lanes.id", "deliveries.lane")
      .select("lanes.target_chain_id")
      .distinct()
      .where("transaction_hash", "is not", null);
    const hasDelivered = async (): Promise<boolean> => {
      if ((await targets.execute()).length === both().length) return true;
      await sendBothWays(1);
      await untilSettled();
      return false;
    };
    await until("the operator has delivered to both chains", hasDelivered, LONG_WAIT).finally(() => engine.close());
  }

  /** Checks on the chains that no nonce is missing, the store knows each transaction, and no two deliver the same. */
  async function expectNothingSentTwice(): Promise<void> {
    const engine = openPostgres<Schema>(database, () => undefined);
    try {
      let open: readonly unknown[] = [];
      await until(
        "no transaction is left open",
        async () => {
          open = await engine.db
            .selectFrom("transactions")
            .select(["chain_id", "key", "nonce", "status"])
            .where("status", "in", ["reserved", "pending"])
            .execute();
          return open.length === 0;
        },
        { ...LONG_WAIT, details: () => `${inspect(open)}; ${lastOutput(two)}` },
      );
      const rows = await engine.db.selectFrom("transactions").selectAll().execute();
      // A no-op takes the nonce of a delayed delivery that another operator has made in the meantime.
      const noops = await engine.db
        .selectFrom("transaction_attempts")
        .select("hash")
        .where("kind", "=", "noop")
        .execute();
      for (const target of both()) {
        const chainId = BigInt(target.node.chainId);
        const own = rows.filter((row) => row.chain_id === chainId);
        const sent = await sentBy(getAddress(own[0]?.sender ?? ""), target);
        expect(sent.map(({ nonce }) => nonce)).to.deep.equal(sent.map((_, index) => index));
        const hashes = own.flatMap((row) => row.mined_hash ?? []);
        const calls = sent.filter(({ hash }) => !noops.some((noop) => noop.hash === hash));
        expect(calls.map(({ hash }) => hash)).to.have.members(hashes);

        const deliveries = await engine.db
          .selectFrom("deliveries")
          .innerJoin("lanes", "lanes.id", "deliveries.lane")
          .selectAll("deliveries")
          .where("lanes.target_chain_id", "=", chainId)
          .where("transaction_hash", "is not", null)
          .execute();
        expect(deliveries.length, target.name).to.be.greaterThan(0);
        expect(hashes).to.include.members(deliveries.map(({ transaction_hash: hash }) => hash));
        const states = deliveries.map((row) => `${row.in_seq}:${row.ack_seq}`);
        expect(states).to.deep.equal([...new Set(states)]);
        // A delivery that reverts because another operator was faster.
        const brought = deliveries
          .filter(({ status }) => status === "delivered")
          .flatMap(({ first, last }) =>
            Array.from({ length: Number(last - first) + 1 }, (_, index) => Number(first) + index),
          );
        expect(brought).to.have.lengthOf(new Set(brought).size);
      }
    } finally {
      await engine.close();
    }
  }

  it("serves the instances' lane header signatures from the API-only process, including by long polling", async () => {
    for (const source of both()) {
      const signed = await responded(source);
      expect(signed.length).to.be.greaterThan(0);
      const blocks = signed.map(({ header }) => header.sourceBlock);
      expect(blocks).to.deep.equal([...new Set(blocks)]);
      for (const { header } of signed) {
        const chainId = other(source).node.chainId;
        const { gateway } = source.deployment;
        const state = await gateway.laneState(chainId, { blockTag: Number(header.sourceBlock) });
        expect([header.toSeq, header.acc, header.ackSeq, header.resAcc]).to.deep.equal([
          state.outSeq,
          state.outAcc,
          state.inSeq,
          state.resAcc,
        ]);
      }
      // A waiting request gets the signature that another process writes meanwhile.
      const last = blocks.at(-1) as bigint;
      const waiting = responded(source, last, WAIT_MS);
      await send(source, 1);
      expect((await waiting).map(({ header }) => header.sourceBlock > last)).to.include(true);
    }
    await untilSettled();
  });

  it("refuses to start a second relayer on a locked SQLite file (STORE_LOCKED) or on a port in use (CONFIG_INVALID)", async () => {
    const config = loadConfig(network.relayers[1]?.config ?? "", {});
    const log = createLog({ operator: config.operator, level: "silent" }, process.stdout);
    const rejection = (changed: RelayerConfig): Promise<unknown> =>
      startRelayer(changed, log, undefined).then(
        () => undefined,
        (thrown: unknown) => thrown,
      );
    expect(await rejection(config))
      .to.be.instanceOf(RelayerError)
      .with.property("code", "STORE_LOCKED");
    const store = { sqlite: join(temporaryFolder("relayer-"), "relayer.sqlite") };
    const inUse = await rejection({ ...config, store, rollup: undefined });
    expect(inUse).to.be.instanceOf(RelayerError).with.property("code", "CONFIG_INVALID");
    expect((inUse as Error).message).to.contain(`:${config.api.port} is in use`);
  });
});
