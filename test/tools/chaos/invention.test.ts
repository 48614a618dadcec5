import { expect } from "chai";
import { type JsonRpcProvider, NonceManager, Wallet } from "ethers";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { messageIdSeq } from "../../../protocol/crosschain/message";
import { RelayerError } from "../../../runtime/errors";
import { LANE_TOPICS } from "../../../relayer/cassini/gatewayLogs";
import { systemClock } from "../../../runtime/systemClock";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { mined } from "../../../sdk/chain/mined";
import { Invention } from "../../../tools/chaos/invention";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { nodeRpc, startHardhatNode, type LocalNode } from "../../../devnet/nodes/nodes";
import { REMOTE_CHAIN, REMOTE_GATEWAY, deployGatewayFrom, onRemote } from "../../support/contracts/crosschain";
import { FaultyEndpoint } from "../../support/endpoints/faultyEndpoint";
import { providerAt } from "../../support/localAccounts";
import { mineBlocks } from "../../support/endpoints/hardhatNode";

const CHAIN_ID = 31_507;
const KEY = "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80";

describe("Chaos test tool: Invention (colluding RPC endpoints)", () => {
  const signal = AbortSignal.timeout(600_000);
  let node: LocalNode;
  let endpoint: BscEndpoint;
  let proxies: readonly FaultyEndpoint[];
  let provider: JsonRpcProvider;
  let lane: LaneEnds;
  let votes: { readonly trustedBlock: string; readonly epochLength: number };

  before(async () => {
    node = await startHardhatNode({ chainId: CHAIN_ID });
    endpoint = await BscEndpoint.before(node.url, { ...BSC_TESTNET_RULES, obeys: true });
    proxies = await Promise.all([1, 2, 3].map(() => FaultyEndpoint.before(endpoint.url)));
    provider = providerAt(node.url, CHAIN_ID);
    const { gateway, target } = await deployGatewayFrom(new NonceManager(new Wallet(KEY, provider)));
    await mined(gateway.sendMessage(onRemote(REMOTE_GATEWAY), "0x00", []));
    await mineBlocks(node, 5);
    const sourceChainId = target.chainId;
    const sourceGateway = target.gateway;
    lane = { sourceChainId, sourceGateway, targetChainId: REMOTE_CHAIN, targetGateway: REMOTE_GATEWAY };
    const { hash } = await nodeRpc<{ readonly hash: string }>(endpoint.url, "eth_getBlockByNumber", ["0x0", false]);
    votes = { trustedBlock: hash, epochLength: BSC_TESTNET_RULES.epochLength };
  });

  after(async () => {
    provider.destroy();
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    await endpoint.stop();
    await node.stop();
  });

  /** Reads the lane's number of messages from the endpoints, by proven state and by logs. */
  async function believed(reader: EndpointQuorum): Promise<{ readonly proven: bigint; readonly logged: bigint }> {
    const block = await reader.finalized(signal);
    const { toSeq } = await reader.laneState(lane.sourceGateway, lane.targetChainId, block, signal);
    const filter = { address: lane.sourceGateway, topics: LANE_TOPICS, from: 0n, to: block.number };
    const { logs } = await reader.logs({ ...filter, attempt: 0 }, signal);
    const [, id = "0x"] = logs.at(-1)?.topics ?? [];
    return { proven: toSeq, logged: messageIdSeq(id) };
  }

  it("fools a reader that trusts an RPC quorum with a forged chain, but not one that verifies BSC's finality votes", async () => {
    const script = await Invention.script({ ...node, rpc: (...call) => nodeRpc(endpoint.url, ...call) }, lane);
    for (const proxy of proxies) proxy.set({ kind: "scripted", script });
    const options = { chainId: lane.sourceChainId, endpoints: proxies.map(({ url }) => url), quorum: 3 };
    expect(await believed(new EndpointQuorum(options))).to.deep.equal({ proven: 2n, logged: 2n });

    const memory = { load: () => Promise.resolve(undefined), save: () => Promise.resolve() };
    const checking = new EndpointQuorum({ ...options, votes: { ...votes, memory, clock: systemClock } });
    const rejected = await checking.finalized(signal).catch((error: unknown) => error);
    expect(rejected).to.be.instanceOf(RelayerError).with.property("retriable", true);

    const [honest] = proxies;
    honest?.set();
    expect(await believed(checking)).to.deep.equal({ proven: 1n, logged: 1n });
  });
});
