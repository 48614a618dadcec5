import { MerkleStateManager, getMerkleStateProof } from "@ethereumjs/statemanager";
import { createAccount, createAddressFromString } from "@ethereumjs/util";
import { getBytes, hexlify, id, toBeArray, toQuantity } from "ethers";
import { headerHash, type RpcHeader } from "../../protocol/proofs/blockHeader";
import { extend, type LaneEnds } from "../../protocol/crosschain/hashChain";
import { epochSlot, laneSlots, readEpoch, readLaneState } from "../../protocol/crosschain/laneStorage";
import { interoperableAddress, messageId, messageLeaf, type Message } from "../../protocol/crosschain/message";
import { GATEWAY } from "../../protocol/abi/gateway";
import type { Script } from "../../test/support/endpoints/faultyEndpoint";
import type { LocalNode } from "../../devnet/nodes/nodes";

/**
 * Number of fabricated blocks: the finalized block, the block that validators voted for, and the block that contains
 * those votes.
 */
const INVENTED = 3;
const NOBODY = "0x000000000000000000000000000000000000dEaD";
const LAST_LOG = "0xffff";
const WHOLE_BLOOM = `0x${"ff".repeat(256)}`;
const FINAL_TAGS: readonly unknown[] = ["finalized", "safe"];
const LATEST_TAGS: readonly unknown[] = ["latest", "pending"];

type Proof = Awaited<ReturnType<typeof getMerkleStateProof>>;

/**
 * Fabricates the latest blocks of a chain so that its gateway appears to have sent one extra message. The block
 * headers, state and logs are consistent, so a relayer that trusts its RPC endpoints would accept them. Only the
 * validators' votes for these blocks are missing.
 */
export class Invention {
  private constructor(
    /** The fabricated block headers, in ascending order. */
    private readonly headers: readonly RpcHeader[],
    private readonly state: MerkleStateManager,
    private readonly log: Readonly<Record<string, unknown>>,
  ) {}

  /** Returns the script that every colluding RPC endpoint uses to respond with the fabricated blocks. */
  static async script(node: LocalNode, lane: LaneEnds): Promise<Script> {
    const head = Number(await node.rpc<string>("eth_blockNumber"));
    const first = head - INVENTED + 1;
    const { state, message } = await stateWithMessage(node, lane, toQuantity(first));
    const root = hexlify(await state.getStateRoot());
    const headers: RpcHeader[] = [];
    const renamed = new Map<string, string>();
    for (let number = first; number <= head; number++) {
      const header = await node.rpc<RpcHeader>("eth_getBlockByNumber", [toQuantity(number), false]);
      const forged = { ...header, stateRoot: root, logsBloom: WHOLE_BLOOM, ...withHashes(header, renamed) };
      const hash = headerHash(forged);
      renamed.set(String(header.hash), hash);
      headers.push({ ...forged, hash });
    }
    const invention = new Invention(headers, state, logOf(lane, message, headers[0] as RpcHeader));
    return (method, params, truth) => invention.respond(method, params, truth);
  }

  private async respond(method: string, params: readonly unknown[], truth: () => Promise<unknown>): Promise<unknown> {
    const [first, second, third] = params;
    switch (method) {
      case "eth_blockNumber":
        return this.latest.number;
      case "eth_getBlockByHash":
        return this.headers.find(({ hash }) => hash === first) ?? truth();
      case "eth_getBlockByNumber":
        return this.isInvented(first) ? (this.at(first) ?? null) : truth();
      case "eth_getProof":
        return this.isInvented(third) ? this.proof(first as string, second as readonly string[]) : truth();
      case "eth_getLogs":
        return [...((await truth()) as readonly unknown[]), ...(this.isAskedFor(first as LogFilter) ? [this.log] : [])];
      default:
        return truth();
    }
  }

  private get latest(): RpcHeader {
    return this.headers.at(-1) as RpcHeader;
  }

  private isInvented(at: unknown): boolean {
    return [...FINAL_TAGS, ...LATEST_TAGS].includes(at) || Number(at) >= Number(this.headers[0]?.number);
  }

  private at(block: unknown): RpcHeader | undefined {
    if (FINAL_TAGS.includes(block)) return this.headers[0];
    return LATEST_TAGS.includes(block)
      ? this.latest
      : this.headers.find(({ number }) => Number(number) === Number(block));
  }

  private proof(account: string, slots: readonly string[]): Promise<Proof> {
    return getMerkleStateProof(
      this.state,
      createAddressFromString(account),
      slots.map((slot) => getBytes(slot)),
    );
  }

  private isAskedFor({ address, topics, fromBlock, toBlock, blockHash }: LogFilter): boolean {
    const { log } = this;
    const [wanted] = topics ?? [];
    const [topic] = log.topics as readonly string[];
    if (address.toLowerCase() !== log.address || ![wanted ?? topic].flat().includes(topic)) return false;
    if (blockHash !== undefined) return blockHash === log.blockHash;
    return Number(fromBlock) <= Number(log.blockNumber) && Number(log.blockNumber) <= Number(toBlock);
  }
}

interface LogFilter {
  readonly address: string;
  readonly topics?: readonly (string | readonly string[] | null)[];
  readonly fromBlock?: string;
  readonly toBlock?: string;
  readonly blockHash?: string;
}

/** Returns the gateway's state at the end of a block, with one more message in the lane. */
async function stateWithMessage(
  node: LocalNode,
  lane: LaneEnds,
  block: string,
): Promise<{ readonly state: MerkleStateManager; readonly message: Message }> {
  const { sourceGateway, targetChainId } = lane;
  const read = async (slot: string): Promise<bigint> =>
    BigInt(await node.rpc<string>("eth_getStorageAt", [sourceGateway, slot, block]));
  const slots = laneSlots(targetChainId);
  const values = await Promise.all(slots.map(read));
  const { toSeq, acc, epoch } = readLaneState(values);
  const message: Message = {
    seq: toSeq + 1n,
    sender: NOBODY,
    recipient: NOBODY,
    gasLimit: 200_000n,
    deadline: 0n,
    reclaimable: false,
    payload: "0x00",
  };
  const [, out = 0n] = values;
  const epochValue = await read(epochSlot(epoch));
  const storage: readonly (readonly [string, bigint])[] = [
    ...slots.map((slot, index) => [slot, values[index] as bigint] as const),
    [slots[0] as string, BigInt(extend(acc, messageLeaf(message)))],
    [slots[1] as string, out + 1n],
    [epochSlot(epoch), epochValue],
  ];
  const state = new MerkleStateManager();
  const gateway = createAddressFromString(sourceGateway);
  const { set } = readEpoch(epochValue);
  const signers = createAddressFromString(set);
  for (const account of [gateway, signers]) await state.putAccount(account, createAccount({ nonce: 1n }));
  await state.putCode(signers, getBytes(await node.rpc<string>("eth_getCode", [set, block])));
  for (const [slot, value] of storage) await state.putStorage(gateway, getBytes(slot), toBeArray(value));
  await state.flush();
  return { state, message };
}

/**
 * Returns a block header's `parentHash` and `extraData` (which contains the votes), with the hashes of earlier blocks
 * replaced by the hashes of their fabricated versions.
 */
function withHashes({ parentHash, extraData }: RpcHeader, renamed: ReadonlyMap<string, string>): RpcHeader {
  let votes = String(extraData);
  for (const [hash, forged] of renamed) votes = votes.replace(hash.slice(2), forged.slice(2));
  return { parentHash: renamed.get(String(parentHash)) ?? parentHash, extraData: votes };
}

function logOf(
  { sourceChainId, sourceGateway, targetChainId }: LaneEnds,
  { seq, sender, recipient, payload }: Message,
  { number, hash }: RpcHeader,
): Readonly<Record<string, unknown>> {
  const encoded = GATEWAY.dynamic.encodeEventLog("MessageSent", [
    messageId({ sourceChainId, targetChainId, sourceGateway, seq }),
    interoperableAddress(sourceChainId, sender),
    interoperableAddress(targetChainId, recipient),
    payload,
    0n,
    [],
  ]);
  const place = { blockNumber: number, blockHash: hash, logIndex: LAST_LOG, transactionHash: id("never sent") };
  return { ...encoded, ...place, address: sourceGateway.toLowerCase(), removed: false };
}
