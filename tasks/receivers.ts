import { ZeroAddress } from "ethers";
import { fileDeploymentStore, type DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { documentLink } from "../runtime/hints";
import { commandFetch } from "../runtime/http/fetchFor";
import { DeploymentFile as Addresses } from "../sdk/deploymentFile";
import { SdkError } from "../sdk/errors";
import { guestsAt } from "../sdk/layer2/checkedSigner";
import { SequencerApi } from "../sdk/layer2/sequencerApi";
import { contractName } from "../sdk/receivers/contractName";
import {
  findLoss,
  isContractCode,
  knownLoss,
  type KnownContract,
  type Loss,
  type Payment,
  type ReceiverChain,
} from "../sdk/receivers/receiverRule";
import { describeLoss } from "../sdk/receivers/requireReceiver";
import { loadOtherDeployment } from "./otherChain";
import type { Session } from "./session";
import { TaskError } from "./taskError";
import { cleanVariable } from "../protocol/input/variable";

export interface ReceiverOptions {
  /** Omit it unless the receiver gets only one ERC-20 token, or only the native token, on layer 1. */
  readonly payment?: Payment | undefined;
  /** The sequencer to ask about guests. Defaults to the one at `SEQUENCER_URL`, if that is set. */
  readonly sequencer?: SequencerApi;
}

/** A transfer to another chain. */
export interface RemoteTransfer extends Pick<ReceiverOptions, "payment"> {
  readonly chainId: bigint;
  /** The address of the token or bridge contract on that chain. */
  readonly counterpart: string | undefined;
}

/**
 * Resolves the parameter `key`, which is an address or a name that receives something. It defaults to the sender.
 * @throws TaskError if the receiver would lose what it receives.
 */
export async function receiverOf(
  session: Session,
  key: string,
  value: string | undefined,
  options: ReceiverOptions = {},
): Promise<string> {
  const receiver = await session.accountOrSender(key, value);
  if (value !== undefined) await requireReceiver(session, key, receiver, options);
  return receiver;
}

/** Throws if an address that comes from the parameter `key` would lose what it receives on the connected chain. */
export async function requireReceiver(
  session: Session,
  key: string,
  receiver: string,
  { payment, sequencer = configuredSequencer() }: ReceiverOptions = {},
): Promise<void> {
  const contracts = await knownContracts(session);
  const isGuest = sequencer && guestsAt(sequencer);
  const sources = { contracts, payment, isGuest, chain: session.provider, nameOf: contractName };
  const loss = await findLoss(receiver, sources);
  // The sequencer is not believed about the sender's own address, so that it cannot block a payment to oneself.
  if (loss?.reason === "guest" && (await isSender(session, receiver))) return;
  refuse(key, receiver, loss);
}

/** Like {@link requireReceiver}, but makes no request for each address, so that the list can have any length. */
export async function requireListed(
  session: Session,
  key: string,
  isListed: (address: string) => boolean,
): Promise<void> {
  const contracts = await knownContracts(session);
  const suspects = [ZeroAddress, ...contracts.flatMap(([, address]) => address ?? [])];
  for (const receiver of suspects.filter(isListed)) refuse(key, receiver, knownLoss(receiver, { contracts }));
}

/**
 * Throws if `--to` would lose a transfer to another chain, as far as that is known without connecting to it. This
 * chain's contracts are refused too, because nobody has a key for their addresses there.
 */
export async function requireRemoteReceiver(
  session: Session,
  receiver: string,
  { chainId, counterpart, payment }: RemoteTransfer,
): Promise<void> {
  const contracts = [...contractsOf(await loadOtherDeployment(session, chainId)), ["token", counterpart] as const];
  refuse("to", receiver, knownLoss(receiver, { contracts, payment }), chainId);
  await requireReceiver(session, "to", receiver);
}

/** Throws if the code at `--to` on the target chain shows that it would lose a transfer. */
export async function requireReceiverOn(
  session: Session,
  target: ReceiverChain,
  receiver: string,
  { chainId, payment }: Omit<RemoteTransfer, "counterpart">,
): Promise<void> {
  refuse("to", receiver, await findLoss(receiver, { chain: target, nameOf: contractName, payment }), chainId);
  if (isContractCode(await session.provider.getCode(receiver)) && !isContractCode(await target.getCode(receiver))) {
    throw new TaskError(
      `--to ${receiver} is a contract that chain ${chainId} does not have, so the transfer would be lost. Choose ` +
        "another recipient.",
    );
  }
}

async function isSender(session: Session, address: string): Promise<boolean> {
  const sender = session.from ?? (await session.signerAtHand())?.address;
  return sender?.toLowerCase() === address.toLowerCase();
}

function configuredSequencer(): SequencerApi | undefined {
  const url = cleanVariable(process.env.SEQUENCER_URL);
  return url ? new SequencerApi(url.replace(/\/$/, ""), commandFetch) : undefined;
}

/** Some tasks work without a deployment file, and the others report one that is missing or for another chain. */
async function knownContracts({ deploymentPath, chainId }: Session): Promise<readonly KnownContract[]> {
  const file = await fileDeploymentStore(deploymentPath).load();
  return contractsOf(file?.chainId === Number(chainId) ? file : undefined);
}

function contractsOf(file: DeploymentFile | undefined): readonly KnownContract[] {
  return file === undefined ? [] : Addresses.read(file).known;
}

function refuse(key: string, receiver: string, loss: Loss | undefined, chainId?: bigint): void {
  if (loss === undefined) return;
  const place = chainId === undefined ? "" : ` on chain ${chainId}`;
  throw new TaskError(
    `--${key}: ${receiver} is ${describeLoss(loss)}${place}, so what it receives would be lost. Nothing was sent. ` +
      `Choose another receiver (see ${documentLink("docs/concepts/receivers.md")}).`,
    new SdkError("NOT_A_RECEIVER", { context: { receiver, ...loss } }),
  );
}
