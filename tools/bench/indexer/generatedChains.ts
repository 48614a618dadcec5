import { createHash } from "node:crypto";
import { ZeroHash } from "ethers";
import fastify from "fastify";
import { buildArtifacts } from "../../../deploy/contracts";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { headerHash } from "../../../protocol/proofs/blockHeader";
import { interoperableAddress } from "../../../protocol/crosschain/message";
import { useFastKeccak } from "../../../runtime/fastKeccak";

export const SOURCE = 31_337;
export const TARGET = 31_338;
export const GATEWAY_ADDRESS = `0x${"6a".repeat(20)}`;
/**
 * Number of messages per block. Each block also has one delivery event and one acknowledgment event for those messages.
 */
export const PER_BLOCK = 50;
const SENDERS = 10_000;
const SOMEBODY = "5e".repeat(20);

const hex = (value: number, digits = 0): string => value.toString(16).padStart(digits, "0");

export const timeOf = (block: number): number => 1_800_000_000 + block;
export const transactionOf = (seq: number): string => `0x${createHash("sha256").update(`${seq}`).digest("hex")}`;
export const idOf = (seq: number): string =>
  `0x${hex(SOURCE, 16)}${hex(TARGET, 16)}${GATEWAY_ADDRESS.slice(-16)}${hex(seq, 16)}`;
const ADDRESSES = Array.from({ length: SENDERS }, (_, index) => transactionOf(-index).slice(0, 42));
export const senderOf = (seq: number): string => ADDRESSES[seq % SENDERS] as string;

const SENT = GATEWAY.dynamic.encodeEventLog("MessageSent", [
  ZeroHash,
  interoperableAddress(BigInt(SOURCE), `0x${SOMEBODY}`),
  interoperableAddress(BigInt(TARGET), GATEWAY_ADDRESS),
  `0x${"77".repeat(52)}`,
  0,
  [],
]);
const DELIVERED = GATEWAY.dynamic.encodeEventLog("BatchDelivered", [SOURCE, 0, 0, 0, `0x${SOMEBODY}`]);
const RECORDED = GATEWAY.dynamic.encodeEventLog("ResultRecorded", [TARGET, 0, 0, 0, `0x${SOMEBODY}`]);

function logsOf(chainId: number, block: number): object[] {
  const first = (block - 1) * PER_BLOCK + 1;
  const result = ({ topics, data }: typeof SENT) => ({
    topics,
    data: `0x${hex(first, 64)}${hex(first + PER_BLOCK - 1, 64)}${data.slice(130)}`,
  });
  const sent = (seq: number) => ({
    topics: [SENT.topics[0], idOf(seq)],
    data: SENT.data.replace(SOMEBODY, senderOf(seq).slice(2)),
  });
  const events = () => {
    if (block === 0) return [GATEWAY.dynamic.encodeEventLog("LaneAdded", [SOURCE + TARGET - chainId, GATEWAY_ADDRESS])];
    return chainId === TARGET
      ? [result(DELIVERED)]
      : [...Array.from({ length: PER_BLOCK }, (_, at) => sent(first + at)), result(RECORDED)];
  };
  return events().map(({ topics, data }, at) => ({
    topics,
    data,
    address: GATEWAY_ADDRESS,
    blockNumber: `0x${hex(block)}`,
    blockHash: `0x${hex(block, 64)}`,
    logIndex: `0x${hex(at)}`,
    transactionHash: transactionOf(first + at),
  }));
}

function headerOf(block: number): object {
  const header = {
    ...Object.fromEntries(
      ["parentHash", "sha3Uncles", "stateRoot", "transactionsRoot", "receiptsRoot", "mixHash"].map((name) => [
        name,
        ZeroHash,
      ]),
    ),
    miner: GATEWAY_ADDRESS,
    logsBloom: `0x${hex(0, 512)}`,
    extraData: "0x",
    nonce: `0x${hex(0, 16)}`,

    difficulty: "0x0",
    gasLimit: "0x0",
    gasUsed: "0x0",
    number: `0x${hex(block)}`,
    timestamp: `0x${hex(timeOf(block))}`,
  };
  return { ...header, hash: headerHash(header) };
}

/** Serves both generated chains over JSON-RPC at `/<chain id>`. Blocks are computed on demand. */
export async function serveChains(blocks: number): Promise<{ readonly url: string; stop(): Promise<void> }> {
  await useFastKeccak();
  const { deployedBytecode } = await buildArtifacts()("Gateway");
  const app = fastify({ forceCloseConnections: true });
  const numberOf = (tag: unknown): number => (Number.isNaN(Number(tag)) ? blocks : Number(tag));
  app.post<{ Params: { chainId: string }; Body: { id: number; method: string; params: unknown[] } }>(
    "/:chainId",
    async ({ params, body }) => {
      const chainId = Number(params.chainId);
      const { id, method } = body;
      if (method === "eth_chainId") return { id, result: `0x${hex(chainId)}` };
      if (method === "eth_getCode") return { id, result: deployedBytecode };
      if (method === "eth_getBlockByNumber") return { id, result: headerOf(numberOf(body.params[0])) };
      const { fromBlock, toBlock } = body.params[0] as Record<string, string>;
      const from = numberOf(fromBlock);
      return {
        id,
        result: Array.from({ length: numberOf(toBlock) - from + 1 }, (_, at) => logsOf(chainId, from + at)).flat(),
      };
    },
  );
  return { url: await app.listen({ host: "127.0.0.1", port: 0 }), stop: () => app.close() };
}
