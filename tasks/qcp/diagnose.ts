import type { ErrorDescription, JsonFragment, JsonRpcApiProvider, Provider } from "ethers";
import { interfaceOf } from "../../deploy/contracts";
import { logHistoryOf } from "../../deploy/logHistory";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { messageId } from "../../protocol/crosschain/message";
import { parseRevert } from "../../protocol/revertData";
import { HttpPeer } from "../../relayer/cassini/attestor/httpPeer";
import { announcedUrls } from "../../relayer/cassini/operatorStatus";
import { peerRequest } from "../../relayer/role/peerRequest";
import { taskCommand } from "../../runtime/hints";
import { withoutCredentials } from "../../runtime/secretUrl";
import { examineMessage, type Inquiry } from "../../runtime/messages/examineMessage";
import { findHome, viewsOf, type GatewayChain } from "../../runtime/messages/gatewayChain";
import { reportOf, type MessageReport } from "../../runtime/messages/messageReport";
import { shellWord } from "../../runtime/shellWord";
import { productNetworkOf, type CommandWords } from "../../sdk/bridge/diagnosis/adviceFor";
import { contractError } from "../explain";
import { networkOf } from "../otherChain";
import { parseMessageId, parsePeerUrls } from "../parseValues";
import type { Session } from "../session";
import { TaskError } from "../taskError";
import type { CommonArgs } from "../taskParams";

/** The parameters of a task that diagnoses a message. */
export interface DiagnosisArgs extends CommonArgs {
  /** The message's other chain. */
  readonly source?: string | undefined;
  readonly peerUrls?: string;
}

/** Returns a chain as a diagnosis reads it. */
export function gatewayChainOf(provider: Provider, chainId: bigint, gateway: string): GatewayChain {
  const ask: GatewayChain["ask"] = (method, params) => (provider as JsonRpcApiProvider).send(method, [...params]);
  return { chainId, gateway, finality: "finalized", ask, history: logHistoryOf(provider) };
}

/** Returns the words with which a command reaches the same chains as this one. */
export function commandWordsOf(session: Session, { deployment, source, peerUrls }: DiagnosisArgs): CommandWords {
  const isNetwork = source !== undefined && Object.hasOwn(session.hre.config.networks, source);
  const nameOf = (chainId: bigint): string | undefined => (isNetwork ? source : networkOf(session, chainId));
  const flag = (name: string, value?: string): string => (value === undefined ? "" : ` --${name} ${shellWord(value)}`);
  const here = `--network ${shellWord(session.network)}${flag("deployment", deployment)}`;
  const sourceOf = (chainId: bigint): string => {
    const named = source !== undefined && withoutCredentials(source) === source ? source : nameOf(chainId);
    // If the variable is not set, the shell stops and prints the text after the question mark.
    return named === undefined ? `"\${RPC_URL:?set it to an RPC URL of chain ${chainId}}"` : shellWord(named);
  };
  return {
    task: taskCommand,
    network: (chainId) =>
      chainId === session.chainId ? here : `--network ${shellWord(nameOf(chainId) ?? productNetworkOf(chainId))}`,
    source: (chainId) => (chainId === session.chainId ? shellWord(session.network) : sourceOf(chainId)),
    peerSetting: "--peer-urls",
    diagnose(id) {
      const other = parseMessageId(id).find((chainId) => chainId !== session.chainId) ?? session.chainId;
      return `${taskCommand("qcp:status")} ${here} --source ${sourceOf(other)}${flag("peer-urls", peerUrls)} --id ${id}`;
    },
  };
}

/** Decodes revert data with the artifacts of the user's project, or else with those of the product. */
async function parseOwnError({ hre, artifacts }: Session, data: string): Promise<ErrorDescription | null> {
  const names = await hre.artifacts.getAllFullyQualifiedNames();
  const built = await Promise.all(names.map((name) => hre.artifacts.readArtifact(name)));
  const errors = built.flatMap(({ abi }): JsonFragment[] => abi).filter(({ type }) => type === "error");
  // Contracts inherit most of their errors, and parsing one is slow.
  const distinct = new Map(errors.map((error) => [JSON.stringify(error), error]));
  return parseRevert(interfaceOf([...distinct.values()]), data) ?? (await contractError(data, artifacts)) ?? null;
}

/** Returns the public URLs in the validator registry, if one of the chains has it. */
async function registeredUrls(chains: readonly GatewayChain[]): Promise<readonly string[]> {
  const home = await findHome(chains);
  return home === undefined ? [] : announcedUrls(viewsOf(home.chain, VALIDATOR_REGISTRY, home.registry));
}

async function peersOf(session: Session, given: readonly string[] | undefined, chains: readonly GatewayChain[]) {
  const { config } = session.hre.network;
  const endpoints = "url" in config ? [{ url: config.url, operator: session.network, own: false }] : [];
  const settings = {
    peers: { static: given ?? [], fromRegistry: given === undefined },
    chains: chains.map(({ chainId }) => ({ chainId, endpoints })),
  };
  const request = peerRequest(settings);
  return (given ?? (await registeredUrls(chains))).map((publicUrl) => new HttpPeer(publicUrl, request));
}

/** Diagnoses a message, and adds the command to run next. */
export async function diagnose(
  session: Session,
  args: DiagnosisArgs,
  subject: Pick<Inquiry, "lane" | "seq" | "source" | "target" | "sending">,
): Promise<MessageReport> {
  const { lane, seq, source, target } = subject;
  const given = args.peerUrls === undefined ? undefined : parsePeerUrls(args.peerUrls);
  const examination = await examineMessage({
    ...subject,
    peers: () => peersOf(session, given, source === undefined ? [target] : [source, target]),
    parseOwnError: (data) => parseOwnError(session, data),
    signal: new AbortController().signal,
  });
  if (typeof examination === "object") return reportOf(examination, commandWordsOf(session, args));
  const id = messageId({ ...lane, seq });
  throw new TaskError(
    examination === "unsent"
      ? `The gateway on chain ${lane.sourceChainId} has not sent message ${id}. Check --id.`
      : notInLogs(id),
  );
}

export const notInLogs = (id: string): string =>
  `Message ${id} was not found in the source chain's recent logs. Pass the hash of the transaction that sent it with ` +
  "--transaction.";
