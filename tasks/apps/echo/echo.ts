import { toUtf8Bytes, toUtf8String, type Provider } from "ethers";
import { task } from "hardhat/config";
import { fileDeploymentStore, type DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { logHistoryOf } from "../../../deploy/logHistory";
import { findRunningTrial } from "../../../deploy/trial/runningTrial";
import { TRIAL_NETWORK, trialPaths } from "../../../deploy/trial/trialNetwork";
import { ECHO } from "../../../protocol/abi/echo";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { explorerUrlOf, isLocalChain } from "../../../protocol/chains";
import { DEFAULT_GAS_LIMIT, interoperableAddress } from "../../../protocol/crosschain/message";
import { documentLink, programCommand, taskCommand } from "../../../runtime/hints";
import { GatewayClient } from "../../../sdk/bridge/gatewayClient";
import { openDeployment } from "../../openDeployment";
import { openGateway } from "../../openGateway";
import { loadOtherDeployment, networkOf, onOtherChain } from "../../otherChain";
import { parseChainId } from "../../parseValues";
import { openSession, withExplainedErrors, type Session } from "../../session";
import { namesAccount } from "../../signers/accounts";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { finalStatusOf } from "../../transactions/delivery";
import { eventIn, submit } from "../../transactions/submit";
import { poll, waitForOf } from "../../waitFor";
import { skipConfirmationIfCheap } from "./skipConfirmation";

interface EchoArgs extends CommonArgs {
  readonly text: string;
  readonly chain?: string;
}

export interface EchoResult {
  /** The message's ID. */
  readonly id: string;
  /** The text that the Echo contract emitted. */
  readonly received: string;
}

/** The chain that receives the message. */
interface Target {
  /** An RPC URL, or the name of a network in hardhat.config.ts. */
  readonly endpoint: string;
  readonly deploymentFile: DeploymentFile;
}

const TIMEOUT_SECONDS = 600;

withCommonParams(
  task("qcp:echo", "Sends a text to the Echo contract on another chain, and waits for the acknowledgment"),
)
  .addParam("text", "Text to send")
  .addOptionalParam("chain", "Chain ID of the target chain (default: the only lane, or a trial's second chain)")
  .setAction(async (args: EchoArgs, hre): Promise<EchoResult> => {
    const isTrial = hre.network.name === TRIAL_NETWORK;
    const session = await openSession(hre, args);
    const source = await openGateway(session);
    const chainId = args.chain === undefined ? undefined : parseChainId("chain", args.chain);
    return withExplainedErrors(session, async () => {
      const target = isTrial ? await trialTarget(chainId) : await laneTarget(session, source, chainId);
      const chain = { key: "chain", named: target.endpoint, chainId: BigInt(target.deploymentFile.chainId) };
      // The trial key exists to pay for this.
      const usesTrialKey = isTrial && !namesAccount(process.env);
      const sending = usesTrialKey ? await skipConfirmationIfCheap(session) : session;
      // `echo` announces its own waits.
      const silent = { ...session, waitFor: waitForOf({ quiet: true }) };
      return onOtherChain(silent, chain, (provider) => echo(sending, source, target, provider, args.text));
    });
  });

async function trialTarget(chainId: bigint | undefined): Promise<Target> {
  const running = await findRunningTrial(trialPaths(process.env));
  const deploymentFile = running && (await fileDeploymentStore(running.deployment).load());
  if (running === undefined || deploymentFile === undefined) {
    throw new TaskError(
      `The trial is not relaying messages, so nothing was sent. Run \`${programCommand("trial")}\` in another ` +
        "terminal, and wait until it is ready.",
    );
  }
  if (chainId !== undefined && chainId !== BigInt(deploymentFile.chainId)) {
    throw new TaskError(`--chain ${chainId}: the trial's second chain is now ${deploymentFile.chainId}. Omit --chain.`);
  }
  return { endpoint: running.rpcUrl, deploymentFile };
}

async function laneTarget(session: Session, source: GatewayClient, wanted: bigint | undefined): Promise<Target> {
  const lanes = await source.remoteChainIds();
  if (lanes.length === 0) throw new TaskError("This chain has no lane yet. Open one with qcp:add-lane.");
  const chainId = wanted ?? (lanes.length === 1 ? lanes[0] : undefined);
  if (chainId === undefined || !lanes.includes(chainId)) {
    throw new TaskError(`Set --chain to a chain to which a lane is open: ${lanes.join(", ")}.`);
  }
  if (!session.live && !isLocalChain(chainId)) {
    throw new TaskError(`A task on a local chain never contacts a public one. Send from chain ${chainId} instead.`);
  }
  const endpoint = networkOf(session, chainId);
  const deploymentFile = await loadOtherDeployment(session, chainId);
  if (endpoint === undefined || deploymentFile === undefined) {
    throw new TaskError(
      `The RPC URL or the deployment file of chain ${chainId} is missing. Set CUSTOM_RPC, CUSTOM_CHAIN_ID and ` +
        `CUSTOM_DEPLOYMENT, as ${documentLink(".env.example")} describes.`,
    );
  }
  return { endpoint, deploymentFile };
}

async function echo(
  session: Session,
  source: GatewayClient,
  { deploymentFile }: Target,
  provider: Provider,
  text: string,
): Promise<EchoResult> {
  const chainId = BigInt(deploymentFile.chainId);
  const address = deploymentFile.contracts.Echo?.address;
  if (address === undefined) {
    throw new TaskError(`Chain ${chainId} has no Echo contract. Add echo to its APPS setting, and deploy it again.`);
  }
  const { remoteGateway } = await source.lane(chainId);
  if (deploymentFile.contracts.Gateway?.address !== remoteGateway) {
    throw new TaskError(`The lane leads to ${remoteGateway}, which is not in the deployment file of chain ${chainId}.`);
  }
  const payload = toUtf8Bytes(text);
  const history = logHistoryOf(provider);
  // A resumed run must search from the block that was the latest before its message was sent.
  const from = await session.remember(`first block on chain ${chainId}`, async () => {
    const { maxBytes } = await source.requireOpenLane(new GatewayClient(remoteGateway, chainId, provider), address);
    if (payload.length <= maxBytes) return history.head();
    throw new TaskError(`--text has ${payload.length} bytes, but a message on this lane can have at most ${maxBytes}.`);
  });

  const id = await send(session, interoperableAddress(chainId, address), chainId, payload);
  const sentAt = performance.now();
  // The fee is paid, so an RPC error must not end the wait.
  const readStatus = () => finalStatusOf(source, id);
  const readEcho = async () => {
    const topics = [ECHO.getEvent("Echoed").topicHash, id];
    const search = await history.search({ address, topics }, { from }).catch(() => undefined);
    const log = search?.logs[0];
    return log !== undefined && { text: toUtf8String(ECHO.decodeEventLog("Echoed", log).payload) };
  };
  const check = `Check it with: ${taskCommand("qcp:status")} --network ${session.network} --id ${id}`;
  const late = new TaskError(`The message is still on its way. Check that the relayers are running. ${check}`);
  const giveUp = async (reason: string): Promise<never> => {
    await session.record.discard();
    throw new TaskError(`${reason} ${check}`);
  };
  const readDelivery = async () => {
    const status = await readStatus();
    return status === false || status === "succeeded" ? readEcho() : giveUp("The message failed.");
  };

  const echoed = await session.waitFor(`the delivery on chain ${chainId}`, poll(readDelivery, TIMEOUT_SECONDS));
  if (echoed === false) {
    if ((await readStatus()) !== "succeeded") throw late;
    return giveUp(`The message was delivered, but the RPC endpoint of chain ${chainId} does not serve its log.`);
  }
  session.say(`Echo on chain ${chainId} received ${JSON.stringify(echoed.text)}.`);
  if ((await session.waitFor("the acknowledgment", poll(readStatus, TIMEOUT_SECONDS))) === false) throw late;
  session.say(`Acknowledged on chain ${session.chainId} after ${Math.round((performance.now() - sentAt) / 1_000)} s.`);
  await session.said();
  return { id, received: echoed.text };
}

/** Sends the message and returns its ID. */
async function send(session: Session, recipient: string, chainId: bigint, payload: Uint8Array): Promise<string> {
  const { gateway } = await openDeployment(session);
  const { to, data } = await gateway.sendMessage.populateTransaction(recipient, payload, []);
  const value = await gateway.quote(chainId, payload.length, DEFAULT_GAS_LIMIT);
  const receipt = await submit(session, `Send the text to Echo on chain ${chainId}`, { to, data, value });
  const explorer = explorerUrlOf(session.chainId);
  session.say(`Sent on chain ${session.chainId}: ${explorer === undefined ? "" : `${explorer}/tx/`}${receipt.hash}`);
  return eventIn(receipt, gateway, GATEWAY, "MessageSent").sendId;
}
