import { expect } from "chai";
import { parseEther, toQuantity } from "ethers";
import { artifacts } from "hardhat";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { buildArtifacts } from "../../../../deploy/contracts";
import { headerDigest } from "../../../../protocol/crosschain/header";
import { interoperableAddress } from "../../../../protocol/crosschain/message";
import type { ChainCosts } from "../../../../relayer/app/costs/costReport";
import type { StatusReport } from "../../../../relayer/app/status/relayerStatus";
import type { Json } from "../../../../runtime/json";
import type { Attestation } from "../../../../runtime/ports";
import { HttpPeer } from "../../../../relayer/cassini/attestor/httpPeer";
import { commandValidators } from "../../../../devnet/bsc/roster";
import { ACCOUNTS, startLocalNetwork, type LocalChain, type LocalNetwork } from "../../../../devnet/network";
import { betweenBlocks } from "../../../../devnet/nodes/nodes";
import { createLinkedToken, type LinkedToken } from "../../../../devnet/tokens";
import { builtProgram } from "../../../../tools/build/targets.cjs";
import { LONG_WAIT, until } from "../../../support/until";
import { expectEachOnce } from "./eachOnce";

const REPOSITORY = resolve(__dirname, "../../../..");
const UNDONE_BLOCKS = 6;
const SENDER_FUNDS = parseEther("100");
const GAS_LIMIT = 500_000n;

describe("Four relayer processes on two local chains", () => {
  const { signal } = new AbortController();
  let directory: string;
  let network: LocalNetwork;
  let gold: LinkedToken;

  before(async () => {
    directory = mkdtempSync(join(tmpdir(), "relayers-"));
    network = await startLocalNetwork({
      directory,
      operators: 4,
      blockTime: 0.2,
      useAnvil: true,
      // Signatures are compared with the state of their block minutes later.
      retainedStates: Number.POSITIVE_INFINITY,
      artifacts: buildArtifacts(resolve((await artifacts.getBuildInfoPaths())[0] ?? "", "../..")),
      onProgress: () => undefined,
    });
    gold = await createLinkedToken(network, "GOLD", "Game Gold");
  });

  after(async () => {
    await network?.stop();
    const isLeft = network !== undefined && existsSync(network.environment);
    rmSync(directory, { recursive: true, force: true });
    expect(isLeft).to.equal(false);
  });

  const other = (chain: LocalChain): LocalChain => (chain === network.home ? network.remote : network.home);
  const both = (): readonly LocalChain[] => [network.home, network.remote];
  const tokenOn = (chain: LocalChain) => (chain === network.home ? gold.home : gold.remote);
  const holderOn = (chain: LocalChain) => chain.account(chain === network.home ? ACCOUNTS.alice : ACCOUNTS.bob);

  async function lane(chain: LocalChain, blockTag: number | "latest" | "finalized" = "latest") {
    return chain.deployment.gateway.laneState(other(chain).node.chainId, { blockTag });
  }

  /** Sends `count` exchanges of one token each to the holder on the other chain; does not wait for blocks. */
  async function send(chain: LocalChain, count: number): Promise<void> {
    const holder = holderOn(chain);
    holder.reset();
    const recipient = interoperableAddress(
      BigInt(other(chain).node.chainId),
      await holderOn(other(chain)).getAddress(),
    );
    for (let index = 0; index < count; index++) {
      await tokenOn(chain).connect(holder).qcpExchange(recipient, parseEther("1"), { gasLimit: GAS_LIMIT });
    }
  }

  async function untilSent(chain: LocalChain, seq: bigint): Promise<void> {
    await until(`${chain.name} has sent ${seq} messages`, async () => (await lane(chain)).outSeq >= seq, LONG_WAIT);
  }

  /** Waits until everything that either chain sent is executed and acknowledged in final blocks. */
  async function untilSettled(): Promise<void> {
    let seen: unknown;
    const settled = async (): Promise<boolean> => {
      const [atHome, atRemote] = await Promise.all(both().map((chain) => lane(chain, "finalized")));
      const [newHome, newRemote] = await Promise.all(both().map((chain) => lane(chain)));
      if (!atHome || !atRemote || !newHome || !newRemote) return false;
      seen = [newHome, newRemote].map(({ outSeq, inSeq, ackSeq }) => `${outSeq} ${inSeq} ${ackSeq}`);
      const through = (from: typeof atHome, to: typeof atHome, sent: bigint): boolean =>
        from.outSeq === sent && to.inSeq === sent && from.ackSeq === sent;
      return through(atHome, atRemote, newHome.outSeq) && through(atRemote, atHome, newRemote.outSeq);
    };
    await until("all messages are executed and acknowledged in finalized blocks", settled, {
      ...LONG_WAIT,
      details: () => `out, in, ack at home and away: ${String(seen)}`,
    });
  }

  /** The attestations of the lane from `source` that a relayer serves. */
  async function signedBy(url: string, source: LocalChain): Promise<readonly Attestation[]> {
    const peer = new HttpPeer(url);
    const found: Attestation[] = [];
    for (;;) {
      const after = found.at(-1)?.header.sourceBlock ?? 0n;
      const ends = { source: BigInt(source.node.chainId), target: BigInt(other(source).node.chainId) };
      const page = await until(
        `${url} responds`,
        () => peer.attestations({ ...ends, after, waitMs: 0 }, signal).catch(() => undefined),
        LONG_WAIT,
      );
      if (page.length === 0) return found;
      found.push(...page);
    }
  }

  const textOf = ({ header, target, signature }: Attestation): string => `${headerDigest(header, target)} ${signature}`;

  /** Reorganizes the home chain, without validators' votes, until messages of a dropped block are gone. */
  async function undoMessages(): Promise<void> {
    const { node } = network.home;
    await commandValidators(node, { offline: 2 });
    await node.rpc("anvil_mine", [toQuantity(UNDONE_BLOCKS)]);
    const undone = async (): Promise<boolean> => {
      const { outSeq } = await lane(network.home);
      await send(network.home, 2);
      await untilSent(network.home, outSeq + 2n);
      const before = await network.home.provider.getBlock("latest");
      await betweenBlocks(node, 1, () => node.rpc("anvil_reorg", [UNDONE_BLOCKS, []]));
      const after = await network.home.provider.getBlock(before?.number ?? 0);
      return after?.hash !== before?.hash && (await lane(network.home)).outSeq < outSeq + 2n;
    };
    await until("a reorganization undoes a message", undone, LONG_WAIT);
    await commandValidators(node, { offline: 0 });
  }

  it("deliver every message exactly once and sign only correct lane headers, despite a killed relayer and a reorg", async () => {
    const [victim, ...others] = network.relayers;
    if (victim === undefined) throw new Error("no relayer");
    // Bob learns of these only through deliveries.
    await send(network.home, 12);
    await until(
      "the remote chain has received 12 messages",
      async () => (await lane(network.remote)).inSeq === 12n,
      LONG_WAIT,
    );
    await send(network.remote, 3);
    await until(
      "both chains have an acknowledgment",
      async () => (await lane(network.home)).ackSeq > 0n && (await lane(network.remote)).ackSeq > 0n,
      LONG_WAIT,
    );

    const before = new Map<string, readonly string[]>();
    for (const chain of both()) {
      for (const { url } of network.relayers) {
        before.set(`${chain.name} ${url}`, (await signedBy(url, chain)).map(textOf));
      }
    }
    await Promise.all(both().map((chain) => send(chain, 3)));
    await victim.kill();
    await undoMessages();
    await Promise.all(both().map((chain) => send(chain, 2)));
    await victim.start();
    await untilSettled();

    // The killed relayer signs again.
    const { number } = (await network.home.provider.getBlock("finalized")) ?? { number: 0 };
    await send(network.home, 1);
    await until(
      "the restarted relayer signs a later block",
      async () => (await signedBy(victim.url, network.home)).some(({ header }) => header.sourceBlock > number),
      LONG_WAIT,
    );
    await untilSettled();

    for (const source of both()) {
      for (const { url, name } of [victim, ...others]) {
        const signed = await signedBy(url, source);
        expect(signed.length, name).to.be.greaterThan(0);
        expect(signed.map(textOf), name).to.include.members([...(before.get(`${source.name} ${url}`) ?? [])]);
        for (const { header } of signed) {
          const { outSeq, outAcc, inSeq, resAcc } = await lane(source, Number(header.sourceBlock));
          const { toSeq, acc, ackSeq, resAcc: signedResAcc } = header;
          expect([toSeq, acc, ackSeq, signedResAcc], `${name} ${source.name}`).to.deep.equal([
            outSeq,
            outAcc,
            inSeq,
            resAcc,
          ]);
        }
      }
    }
    await expectEachOnce(network, gold);
  });

  /** Output and exit code of a command of the relayer. */
  async function relayerCommand(
    command: string,
    config: string,
    ...flags: readonly string[]
  ): Promise<{ readonly code: number; readonly text: string }> {
    const child = spawn(process.execPath, [await builtProgram("relayer"), command, "--config", config, ...flags], {
      cwd: REPOSITORY,
      env: { ...process.env, NODE_OPTIONS: "" },
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(child, "close") as Promise<[number]>;
    let text = "";
    for await (const chunk of child.stdout) text += String(chunk);
    return { code: (await ended)[0], text };
  }

  it("pass the doctor command, and report the correct lane counters and quorum in the status command", async () => {
    const config = network.relayers[1]?.config ?? "";
    const [doctor, status] = await Promise.all([relayerCommand("doctor", config), relayerCommand("status", config)]);
    expect(doctor.text.split("\n").filter((line) => line.startsWith("✗"))).to.deep.equal([]);
    expect(doctor.text.trimEnd()).to.match(/all is well$/);
    expect([doctor.code, status.code]).to.deep.equal([0, 0]);
    expect(status.text).to.match(/^healthy/);
    for (const source of both()) {
      const { outSeq, inSeq } = await lane(source);
      const target = other(source);
      expect(outSeq, source.name).to.be.greaterThan(0n);
      expect(inSeq, source.name).to.be.greaterThan(0n);
      expect(status.text).to.contain(
        `${source.name} → ${target.name}: sent ${outSeq}, executed ${outSeq}, acknowledged ${outSeq}, backlog 0`,
      );
      expect(status.text).to.contain(`${source.name}: epoch 1, quorum 3 of 4`);
    }
  });

  it("report as JSON a healthy status, and costs that equal the fall of each sender's balance", async () => {
    for (const { config } of network.relayers) {
      const status = JSON.parse((await relayerCommand("status", config, "--json")).text) as Json<StatusReport>;
      expect(status.problems).to.deep.equal([]);
      const { code, text } = await relayerCommand("costs", config, "--since", "1d", "--json");
      expect(code, text).to.equal(0);
      const { chains } = JSON.parse(text) as { readonly chains: readonly Json<ChainCosts>[] };
      for (const { name, node } of both()) {
        const costs = chains.find(({ chain }) => chain === name);
        const sender = status.balances.find(({ chain }) => chain === name)?.account;
        const left = await node.rpc<string>("eth_getBalance", [sender, toQuantity(costs?.finalBlock ?? 0)]);
        expect(costs?.total.spent, text).to.equal(`${SENDER_FUNDS - BigInt(left)}`);
      }
    }
  });
});
