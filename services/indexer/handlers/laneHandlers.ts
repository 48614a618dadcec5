import { keccak256 } from "ethers";
import type { GatewayAbi } from "../../../protocol/abi/gateway";
import type { IndexedFields } from "../../../protocol/api/indexedEvents";
import { extend, messageSeed, resultLeaf, resultSeed } from "../../../protocol/crosschain/hashChain";
import { hexToBytes } from "../../../protocol/hex";
import type { IndexedDelivery, IndexedMessage, Place, WholeMessage } from "../../../protocol/api/indexerApi";
import { DEFAULT_GAS_LIMIT } from "../../../protocol/crosschain/message";
import { ATTRIBUTES } from "../../../protocol/abi/attributes";
import { packMessage, partsOfId, recordOf } from "../../../protocol/api/indexedMessage";
import { RelayerError } from "../../../runtime/errors";
import { opposite } from "../../../relayer/cassini/lane";
import { laneId, plus, type LaneEnd } from "../entities";
import type { IndexerStore } from "../indexerStore";
import { rebuildRemedy } from "../sources";
import type { Handlers, Occurrence } from "./handler";

/** Number of wei in one unit of a lane's fee parameters. */
const FEE_UNIT = 1_000_000n;
/** Maximum age of a block, at the time it is indexed, for the indexer to assume that it has just become final. */
const LIVE_SECONDS = 60;
const [GAS_LIMIT, DEADLINE, RECLAIMABLE] = (["gasLimit", "deadline", "reclaimable"] as const).map(
  (name) => ATTRIBUTES.getFunction(name).selector,
);

/** Builds a message from the arguments of its `MessageSent`. */
export function messageOf(args: IndexedFields<GatewayAbi, "MessageSent">, sent: Place): WholeMessage {
  const id = args.sendId;
  const given = new Map<string | undefined, number>(
    args.attributes.map((each) => [each.slice(0, 10), Number(`0x${each.slice(10)}`)]),
  );
  return {
    id,
    ...partsOfId(id),
    sender: `0x${args.sender.slice(-40)}`,
    recipient: `0x${args.recipient.slice(-40)}`,
    gasLimit: given.get(GAS_LIMIT) ?? Number(DEFAULT_GAS_LIMIT),
    deadline: given.get(DEADLINE) ?? 0,
    reclaimable: given.get(RECLAIMABLE) === 1,
    status: "sent",
    fee: "0",
    sent,
    payload: args.payload,
  };
}

function missing({ chainId, block }: Occurrence, what: string): RelayerError {
  const message =
    `The RPC endpoints of chain ${chainId} omitted ${what} before block ${block}. ` +
    `If this persists, configure other endpoints and rebuild the indexer's database. ${rebuildRemedy()}`;
  return new RelayerError("LOGS_INCOMPLETE", message, { retriable: true, alert: true });
}

function changeLane(event: Occurrence, remote: number, change: (lane: LaneEnd) => Partial<LaneEnd>): void {
  event.changes.update("lane", laneId(event.chainId, remote), (lane) => {
    if (lane === undefined) throw missing(event, "the opening of a lane");
    return { ...lane, ...change(lane) };
  });
}

function deliveryOf({ place, number, text }: Occurrence<"first" | "last" | "failures" | "payout">): IndexedDelivery {
  return { ...place, first: number("first"), last: number("last"), failures: text("failures"), payout: text("payout") };
}

/** Throws CONFIG_INVALID if a lane leads to an indexed chain, but not to its indexed gateway. */
export function requireGateway(
  gateways: Occurrence["gateways"],
  source: number,
  target: number,
  gateway: string,
): void {
  if ((gateways.get(target) ?? gateway) === gateway) return;
  const message =
    `The lane from chain ${source} points to the gateway ${gateway}. ` +
    `Configure the deployment of chain ${target} that contains this gateway.`;
  throw new RelayerError("CONFIG_INVALID", message, { alert: true });
}

/** Adds token transfers, by message ID, to messages that were stored before their token or lockbox was indexed. */
export async function attachTransfers(store: IndexerStore, transfers: Occurrence["transfers"]): Promise<void> {
  for (const [id, transfer] of transfers) {
    const { source, target, seq } = partsOfId(id);
    const text = "select key, body from indexer_messages where lane = ? and seq = ?";
    const [row] = await store.query<Record<"key" | "body", string>>(text, [laneId(source, target), seq]);
    if (row === undefined) continue;
    const { finalAt, ...message } = JSON.parse(row.body) as IndexedMessage;
    // A lockbox that uses another gateway has sent a different message.
    if (message.id !== id) continue;
    const body = JSON.stringify({ ...message, transfer, finalAt });
    await store.query("update indexer_messages set body = ? where key = ?", [body, row.key]);
    for (const address of [transfer.from, transfer.to]) {
      const insert = "insert into indexer_subjects values (?, 'MessageSent', ?) on conflict do nothing";
      await store.query(insert, [address, row.key]);
    }
  }
}

export const LANE_HANDLERS: Handlers<GatewayAbi> = {
  LaneAdded({ changes, chainId, emitter, gateways, number, text }) {
    const remote = number("chainId");
    const targetGateway = text("gateway");
    requireGateway(gateways, chainId, remote, targetGateway);
    const ends = {
      sourceChainId: BigInt(chainId),
      sourceGateway: emitter,
      targetChainId: BigInt(text("chainId")),
      targetGateway,
    };
    const seeds = { acc: messageSeed(ends), resAcc: resultSeed(opposite(ends)) };
    changes.set("lane", laneId(chainId, remote), {
      chainId,
      remote,
      ...seeds,
      sent: 0,
      acknowledged: 0,
      received: 0,
      headerInterval: 1,
      fee: "0",
    });
  },
  LimitsSet: (event) =>
    changeLane(event, event.number("chainId"), () => ({ headerInterval: event.number("headerInterval") })),
  FeesSet(event) {
    const units = BigInt(event.text("base")) + BigInt(event.text("perGas")) * DEFAULT_GAS_LIMIT;
    changeLane(event, event.number("chainId"), () => ({ fee: `${units * FEE_UNIT}` }));
  },
  LanePauseSet(event) {
    changeLane(event, event.number("chainId"), ({ pausedSince = event.time }) => ({
      pausedSince: event.args.paused === true ? pausedSince : undefined,
    }));
  },
  EpochRotated({ changes, chainId, block, args, number }) {
    const epoch = {
      epoch: number("epoch"),
      validUntil: number("validUntil"),
      signers: [...args.signers],
      block,
    };
    for (const id of [epoch.epoch, "current"]) changes.set("epoch", `${chainId}:${id}`, epoch);
  },
  MessageSent(event) {
    const { changes, key, time, now } = event;
    const whole = messageOf(event.args, event.place);
    const { payload, ...message } = whole;
    const { id, seq, source, target, sender, recipient } = message;
    const leaf = keccak256(hexToBytes(packMessage(whole)));
    changes.update("hour", `${laneId(source, target)}:${Math.floor(time / 3_600)}`, (count = 0) => count + 1);
    // This runs after all handlers, so the token event that follows `MessageSent` has already been handled.
    changeLane(event, target, ({ sent, acc }) => {
      if (seq !== sent + 1) throw missing(event, `message ${sent + 1}`);
      const transfer = event.transfers.get(id);
      const finalAt = now >= time && now - time <= LIVE_SECONDS ? now : undefined;
      changes.rows.messages.push([
        key,
        laneId(source, target),
        seq,
        leaf,
        acc,
        JSON.stringify({ ...message, transfer, finalAt }),
        payload,
      ]);
      for (const address of new Set([sender, recipient, ...(transfer ? [transfer.from, transfer.to] : [])])) {
        changes.rows.subjects.push([address, event.name, key]);
      }
      return { sent: seq, acc: keccak256(hexToBytes(acc + leaf.slice(2))) };
    });
  },
  MessageFunded({ changes, text }) {
    changes.update("message", text("sendId"), (known) => ({ ...known, fee: plus(known?.fee, BigInt(text("amount"))) }));
  },
  MessageRetried({ changes, text, place }) {
    changes.update("message", text("receiveId"), (known) => ({ ...known, retried: place }));
  },
  BatchDelivered(event) {
    const source = event.number("sourceChainId");
    const delivery = deliveryOf(event);
    changeLane(event, source, ({ received, resAcc }) => {
      if (delivery.first !== received + 1) throw missing(event, `the delivery of message ${received + 1}`);
      event.changes.rows.deliveries.push([
        laneId(source, event.chainId),
        "message",
        delivery.last,
        resAcc,
        JSON.stringify(delivery),
      ]);
      return {
        received: delivery.last,
        resAcc: extend(resAcc, resultLeaf(recordOf(delivery))),
        lastDelivery: event.place,
      };
    });
  },
  ResultRecorded(event) {
    const target = event.number("targetChainId");
    const delivery = deliveryOf(event);
    changeLane(event, target, ({ acknowledged }) => {
      if (delivery.first !== acknowledged + 1) throw missing(event, `the result of message ${acknowledged + 1}`);
      event.changes.rows.deliveries.push([
        laneId(event.chainId, target),
        "result",
        delivery.last,
        "",
        JSON.stringify(delivery),
      ]);
      return { acknowledged: delivery.last };
    });
  },
};
