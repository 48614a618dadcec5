import { artifacts } from "hardhat";
import { ZeroHash, keccak256, type BaseContract, type Wallet } from "ethers";
import fastify from "fastify";
import { connect } from "../../../deploy/contracts";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { LocalProvider } from "../../../devnet/nodes/localProvider";
import { nodeRpc, startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import { headerDigest } from "../../../protocol/crosschain/header";
import type { DeliveryCall, WholeMessage } from "../../../protocol/api/indexerApi";
import { interoperableAddress, messageId } from "../../../protocol/crosschain/message";
import { toJson } from "../../../runtime/json";
import type { Attestation, RotationAttestation } from "../../../runtime/ports";
import { mined } from "../../../sdk/chain/mined";
import type { QSCFactory, ReceiverMock } from "../../../typechain-types";
import { LIMITS, deploy, deployGatewayFrom, signDigest } from "../contracts/crosschain";
import { until } from "../until";
import { testArtifacts } from "./deployment";
import { Layer2, deployRollupFrom } from "../layer2/rollup";
import { runIndexer, type ChainSettings } from "./runningIndexer";
import { withBlobStorage, withTrailingFinality } from "../endpoints/hardhatNode";

export const EPOCH_LENGTH = 20;
export const ISSUED = 1_000n;
export const DELIVERER = `0x${"ca".repeat(20)}`;
const INBOUND = { capacity: ISSUED, window: 86_400 };

export const addressOf = ({ target }: BaseContract): string => String(target).toLowerCase();

/** Returns from a transaction once it is mined: no later block would end a wait that has missed its own. */
class MiningProvider extends LocalProvider {
  override async send(method: string, params: unknown[] | Record<string, unknown>): Promise<unknown> {
    const result = await super.send(method, params);
    if (method === "eth_sendTransaction") {
      await until("the transaction is mined", () => super.send("eth_getTransactionReceipt", [result]));
    }
    return result;
  }
}

async function startChain(chainId: number, behindProxy: (node: LocalNode) => Promise<LocalNode>) {
  const node = await behindProxy(await startHardhatNode({ chainId }));
  const provider = new MiningProvider(node);
  const accounts = await Promise.all([0, 1, 2, 3, 4].map((index) => provider.getSigner(index)));
  const admin = accounts[0]!;
  const fixture = await deployGatewayFrom(admin);
  const { bytecode } = await artifacts.readArtifact("QSC");
  const factory = await deploy<QSCFactory>(
    "QSCFactory",
    [fixture.manager, fixture.gateway, keccak256(bytecode)],
    admin,
  );
  await mined(factory.certify(admin, 2 ** 40, ZeroHash));
  const roles = { admin, adminDelay: 0, freezer: admin, pauser: admin, banker: admin, linker: admin };
  const holdings = chainId === 31_337 ? [{ account: admin, amount: ISSUED }] : [];
  await mined(
    factory.createQSC(
      { name: "<b>Gold</b>", symbol: "GOLD", decimals: 0, homeChainId: 31_337, cap: 0, roles, holdings },
      bytecode,
    ),
  );
  const token = await connect("QSC", await factory.tokenOf("GOLD"), admin, testArtifacts);
  const receiver = await deploy<ReceiverMock>("ReceiverMock", [], admin);
  const mine = async (blocks: number): Promise<void> => {
    for (let left = blocks; left > 0; left--) await node.rpc("evm_mine");
  };
  return { ...fixture, chainId, node, provider, accounts, admin, factory, token, receiver, mine };
}

export type SceneChain = Awaited<ReturnType<typeof startChain>>;
export type IndexerScene = Awaited<ReturnType<typeof startIndexerScene>>;

/**
 * Two chains with a lane and a token, and their index. `home` has votes and a rollup. No relayer runs: a test publishes
 * signatures, and delivers what the index builds.
 */
export async function startIndexerScene() {
  const [home, remote] = await Promise.all([
    startChain(31_337, withBlobStorage),
    startChain(31_338, withTrailingFinality),
  ]);
  const otherOf = (chain: SceneChain): SceneChain => (chain === home ? remote : home);
  for (const chain of [home, remote]) {
    const other = otherOf(chain);
    await mined(chain.gateway.addLane(other.chainId, other.gateway, { ...LIMITS, headerInterval: 1 }));
    await mined(chain.token.link(other.chainId, other.token, INBOUND));
  }
  // Tests rotate the indexed gateways by signatures, which a gateway with a registry rejects. The rollup needs a registry
  // to accept certificates, so it has a gateway of its own with the same signers.
  const { gateway } = await deployGatewayFrom(home.admin, home.wallets.length, true);
  const layer2 = new Layer2(await deployRollupFrom(home.accounts, undefined, undefined, { ...home, gateway }));
  const voted = await BscEndpoint.before(home.node.url, {
    ...BSC_TESTNET_RULES,
    epochLength: EPOCH_LENGTH,
    turnLength: 2,
  });
  const published = { attestations: [] as Attestation[], rotations: [] as RotationAttestation[], isUnavailable: false };
  const relayers = fastify({ forceCloseConnections: true });
  relayers.get<{ Params: { signer: string }; Querystring: Record<string, string> }>(
    "/:signer/:kind",
    async ({ params, query }) => {
      if (published.isUnavailable) throw new Error("silent");
      const isAsked = ({ signer, target }: Attestation | RotationAttestation) =>
        signer === params.signer && `${target.chainId}` === query.target;
      const attestations = published.attestations.filter(
        (each) => isAsked(each) && each.header.sourceBlock > Number(query.after),
      );
      return toJson({ attestations, rotations: published.rotations.filter(isAsked) });
    },
  );
  const relayersUrl = await relayers.listen({ host: "127.0.0.1", port: 0 });
  const deploymentFileOf = ({ chainId, gateway, factory }: SceneChain, more = {}) => ({
    chainId,
    contracts: {
      Gateway: { address: gateway.target, block: 1 },
      QSCFactory: { address: factory.target, block: 1 },
      ...more,
    },
  });
  const Rollup = { address: layer2.fixture.rollup.target, block: Number(layer2.fixture.beginning.blockNumber) };
  const chains: [ChainSettings, ChainSettings] = [
    {
      name: "home",
      deploymentFile: deploymentFileOf(home, { Rollup }),
      rpcUrls: [voted.url],
      epochLength: EPOCH_LENGTH,
    },
    { name: "remote", deploymentFile: deploymentFileOf(remote), rpcUrls: [remote.node.url] },
  ];
  const indexer = await runIndexer(chains, {
    peers: { static: home.wallets.map(({ address }) => `${relayersUrl}/${address}`) },
  });

  /** Makes all blocks final, and waits until an index has them. */
  async function settle(of = indexer): Promise<void> {
    await Promise.all([home.mine(1), remote.mine(2)]);
    // Late votes hold finality back for up to four blocks.
    for (let late = 0; late < 4 && (await numberOf("finalized")) < (await numberOf("latest")) - 1; late++) {
      await home.mine(1);
    }
    await of.reached((await home.provider.getBlockNumber()) - 1, (await remote.provider.getBlockNumber()) - 2);
  }
  async function numberOf(tag: string): Promise<number> {
    return Number((await nodeRpc<{ number: string }>(voted.url, "eth_getBlockByNumber", [tag, false])).number);
  }
  async function lastId(from: SceneChain): Promise<string> {
    const targetChainId = BigInt(otherOf(from).chainId);
    const { outSeq: seq } = await from.gateway.laneState(targetChainId);
    return messageId({
      sourceChainId: BigInt(from.chainId),
      targetChainId,
      sourceGateway: addressOf(from.gateway),
      seq,
    });
  }
  /** Publishes signatures of a chain's present state. */
  async function sign(from: SceneChain, wallets: readonly Wallet[] = from.wallets): Promise<void> {
    const { target } = otherOf(from);
    const { outSeq, outAcc, inSeq, resAcc } = await from.gateway.laneState(target.chainId);
    const sourceBlock = BigInt(await from.provider.getBlockNumber());
    const epoch = await from.gateway.currentEpoch();
    const header = {
      source: BigInt(from.chainId),
      sourceBlock,
      epoch,
      toSeq: outSeq,
      acc: outAcc,
      ackSeq: inSeq,
      resAcc,
    };
    published.attestations.push(
      ...wallets.map((wallet) => ({
        header,
        target,
        signer: wallet.address,
        signature: signDigest(wallet, headerDigest(header, target)),
      })),
    );
  }
  return {
    home,
    remote,
    layer2,
    voted,
    chains,
    indexer,
    published,
    settle,
    sign,
    lastId,
    message: (id: string) => indexer.get<WholeMessage>(`/messages/${id}`),
    async send(from: SceneChain, payload = "0x00", attributes: string[] = []): Promise<string> {
      const { chainId, receiver } = otherOf(from);
      await mined(
        from.gateway.sendMessage(interoperableAddress(BigInt(chainId), addressOf(receiver)), payload, attributes),
      );
      return lastId(from);
    },
    async exchange(to: string, amount: bigint): Promise<string> {
      await mined(home.token.qcpExchange(interoperableAddress(31_338n, to), amount, { gasLimit: 1_000_000 }));
      return lastId(home);
    },
    /** Carries a message from `from`, or its result, by the transaction that the index builds. */
    async deliver(id: string, from: SceneChain): Promise<void> {
      await sign(from);
      await settle();
      const { to, data, gas } = await indexer.get<DeliveryCall>(`/messages/${id}/delivery?payout=${DELIVERER}`);
      await mined(otherOf(from).admin.sendTransaction({ to, data, gasLimit: gas }));
      await settle();
    },
    async stop(): Promise<void> {
      await indexer.stop();
      await Promise.all([relayers.close(), voted.stop()]);
      for (const { provider, node } of [home, remote]) {
        provider.destroy();
        await node.stop();
      }
    },
  };
}
