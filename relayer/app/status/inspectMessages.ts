import { isHexString } from "ethers";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import { isMessageId, messageId } from "../../../protocol/crosschain/message";
import { cleanText } from "../../../protocol/input/text";
import { LogHistory } from "../../../runtime/chain/logs/logHistory";
import { describeError } from "../../../runtime/errors";
import { programCommand, taskCommand } from "../../../runtime/hints";
import { withoutCredentials } from "../../../runtime/secretUrl";
import { examineMessage } from "../../../runtime/messages/examineMessage";
import type { GatewayChain } from "../../../runtime/messages/gatewayChain";
import { sentBy, type Sending } from "../../../runtime/messages/messageLogs";
import { describeReport, reportLine, reportOf, type MessageReport } from "../../../runtime/messages/messageReport";
import type { SignatureSources } from "../../../runtime/messages/readTransit";
import { shellWord } from "../../../runtime/shellWord";
import { productNetworkOf } from "../../../sdk/bridge/diagnosis/adviceFor";
import { HttpPeer } from "../../cassini/attestor/httpPeer";
import { chainOf, type RelayerConfig } from "../../config/config";
import { peerRequest } from "../../role/peerRequest";
import type { Store } from "../../store/store";
import { ChainAccess } from "../chainAccess";
import { describeStored, findMessage, readStored, type StoredView } from "./messageStatus";
import { laneName } from "./relayerStatus";

/** The number of a lane's newest headers whose stored signatures are considered. */
const STORED_HEADERS = 16;

const NO_MATCH =
  "No configured lane matches these arguments. Pass a message ID, a transaction hash, or a source chain, a target " +
  "chain and a sequence number.";

export interface Inspector {
  readonly config: RelayerConfig;
  /** The path of the configuration file, for the next command. */
  readonly configPath: string;
  readonly store: Store;
  /** What is known to be wrong with the store. */
  readonly problems: readonly string[];
  readonly signal: AbortSignal;
}

/** One message, as `inspect --json` prints it. */
export interface InspectedMessage extends StoredView {
  readonly id: string;
  readonly lane: LaneEnds;
  readonly seq: bigint;
  /** Absent if the chains cannot be read or do not show the message. `status` then comes from the store. */
  readonly diagnosis?: MessageReport;
  /** Why the report is incomplete. */
  readonly problems: readonly string[];
}

export interface Inspection {
  readonly result:
    | InspectedMessage
    | { readonly messages: readonly InspectedMessage[] }
    | { readonly error: { readonly message: string } };
  readonly lines: readonly string[];
  readonly isComplete: boolean;
}

interface Wanted {
  readonly lane: LaneEnds;
  readonly seq: bigint;
  readonly sending?: Sending;
}

const reasonOf = (error: unknown): string => withoutCredentials(describeError(error));

/** Looks up the messages that the arguments of `inspect` name, in the store and on the chains, and diagnoses them. */
export async function inspectMessages(inspector: Inspector, words: readonly string[]): Promise<Inspection> {
  const { config } = inspector;
  const hash = cleanText(words[0] ?? "");
  const isTransaction = words.length === 1 && isHexString(hash, 32) && !isMessageId(hash);
  const named = isTransaction ? undefined : findMessage(config, words);
  const wanted = isTransaction ? await sentIn(inspector, hash) : named ? [named] : NO_MATCH;
  if (typeof wanted === "string") return { result: { error: { message: wanted } }, lines: [wanted], isComplete: false };
  const messages: InspectedMessage[] = [];
  for (const each of wanted) messages.push(await inspectMessage(inspector, each));
  return {
    result: (isTransaction ? undefined : messages[0]) ?? { messages },
    lines: messages.flatMap((message, index) => [...(index === 0 ? [] : [""]), ...describeMessage(config, message)]),
    isComplete: messages.every(({ problems }) => problems.length === 0),
  };
}

function gatewayChainOf({ config, signal }: Inspector, chainId: bigint): GatewayChain {
  const chain = chainOf(config, chainId);
  const access = new ChainAccess(chain);
  const ask: GatewayChain["ask"] = (method, params, maxBytes) => access.request(method, params, signal, maxBytes);
  return {
    chainId,
    gateway: chain.gateway,
    finality: chain.finality,
    ask,
    history: new LogHistory(ask, { signal }),
  };
}

/** Returns the messages that a transaction has sent on the configured lanes, or the reason why there are none. */
async function sentIn(inspector: Inspector, transaction: string): Promise<readonly Wanted[] | string> {
  const { config } = inspector;
  const failures: string[] = [];
  for (const { chainId, name } of config.chains) {
    const sent = await sentBy(gatewayChainOf(inspector, chainId), transaction).catch((error: unknown) => {
      failures.push(` ${name} could not be read: ${reasonOf(error)}`);
    });
    if (sent === undefined) continue;
    const wanted = [...sent].flatMap(([id, sending]) => {
      const found = findMessage(config, [id]);
      return found === undefined ? [] : [{ ...found, sending }];
    });
    return wanted.length > 0 ? wanted : `Transaction ${transaction} on ${name} sent no message on a configured lane.`;
  }
  return `${transaction} is not a message ID, and no transaction with this hash was found.${failures.join("")}`;
}

function signatureSources(inspector: Inspector): Omit<SignatureSources, "onSilent"> {
  const { config, store, signal } = inspector;
  return {
    signal,
    async peers() {
      const registries = config.peers.fromRegistry ? config.chains : [];
      const announced = await Promise.all(registries.map((chain) => new ChainAccess(chain).announcedUrls(signal)));
      const request = peerRequest(config);
      return [...new Set([...config.peers.static, ...announced.flat()])].map((url) => new HttpPeer(url, request));
    },
    async stored(from, to, after) {
      const lane = config.lanes.find((each) => each.sourceChainId === from && each.targetChainId === to);
      const headers = lane === undefined ? [] : await store.attestations.attested(lane, after, STORED_HEADERS);
      return headers.flatMap(({ header, signatures }) =>
        Array.from(signatures.values(), (signature) => ({ header, signature })),
      );
    },
  };
}

async function inspectMessage(inspector: Inspector, { lane, seq, sending }: Wanted): Promise<InspectedMessage> {
  const { configPath, store, problems } = inspector;
  const stored = await readStored(store, lane, seq);
  const known = { id: messageId({ ...lane, seq }), lane, seq, ...stored, problems };
  try {
    const examination = await examineMessage({
      ...signatureSources(inspector),
      lane,
      seq,
      source: gatewayChainOf(inspector, lane.sourceChainId),
      target: gatewayChainOf(inspector, lane.targetChainId),
      sending: stored.sending ?? sending,
      arrival: stored.arrival,
    });
    if (typeof examination === "string") return known;
    const diagnosis = reportOf(examination, {
      task: taskCommand,
      network: (chainId) => `--network ${productNetworkOf(chainId)}`,
      source: productNetworkOf,
      peerSetting: "peers.static",
      diagnose: (id) => programCommand("relayer", `inspect ${id} --config ${shellWord(configPath)}`),
    });
    return { ...known, status: diagnosis.status, diagnosis };
  } catch (error) {
    const problem = `! the cause is unknown, because the chains could not be read: ${reasonOf(error)}`;
    return { ...known, problems: [...problems, problem] };
  }
}

function describeMessage(config: RelayerConfig, message: InspectedMessage): readonly string[] {
  const { id, lane, seq, status, diagnosis, problems } = message;
  return [
    reportLine("message", id),
    reportLine("lane", `${laneName(config, lane)}, sequence ${seq}`),
    ...describeStored(message),
    ...problems,
    ...(diagnosis === undefined ? [reportLine("status", status)] : describeReport(diagnosis)),
  ];
}
