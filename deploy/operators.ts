import { TypedDataEncoder, type BaseWallet, type Provider, type Signer, type TransactionReceipt } from "ethers";
import type { Rotation } from "../protocol/crosschain/header";
import { SIGNER_CLAIM_TYPES, signerClaimDomain } from "../protocol/crosschain/signerClaim";
import type { ContractTypes } from "./contracts";
import { DeploymentError } from "./deploymentError";
import { withGasMargin } from "../protocol/gasMargin";
import { NodeStakingClient } from "../sdk/staking/nodeStakingClient";
import { providerOf, type Request } from "../sdk/chain/sendAndConfirm";
import { pollFor, sendStep, type Sending } from "./transactions/transactions";

type Registry = ContractTypes["ValidatorRegistry"];

/** The home chain's contracts that an operator registers with. */
export interface ValidatorContracts {
  readonly validatorRegistry: Registry | undefined;
  readonly nodeStaking: ContractTypes["NodeStaking"] | undefined;
}

/** A validator's maximum commission, maximum change per update and initial commission, in basis points. */
export interface CommissionTerms {
  readonly maxCommissionBps: bigint;
  readonly maxChangeBps: bigint;
  readonly commissionBps: bigint;
}

/** A maximum commission of 20%, which can change by at most one percentage point a day. */
const DEFAULT_COMMISSION: CommissionTerms = {
  maxCommissionBps: 2_000n,
  maxChangeBps: 100n,
  commissionBps: 500n,
};

export interface OperatorRegistration {
  /** The account that owns the core node, or will stake one. */
  readonly operator: Signer;
  /** The validator's signing key. */
  readonly attester: BaseWallet;
  /** The public URL at which the validator's relayer serves its signatures. */
  readonly publicUrl: string;
  /** The position ID of the operator's existing core node. By default, it is searched for, or a new one is staked. */
  readonly position?: bigint;
  readonly commission?: CommissionTerms;
}

/**
 * Registers an operator. A genesis operator becomes a validator immediately, and anyone else a candidate.
 *
 * It is safe to call this again after an interruption. It reuses a core node that the operator already holds, and
 * sends nothing if the operator is already registered with this signing key.
 * @throws `DeploymentError` if a transaction does not succeed.
 */
export async function registerOperator(
  { validatorRegistry, nodeStaking }: ValidatorContracts,
  registration: OperatorRegistration,
  options: Sending = {},
): Promise<void> {
  if (validatorRegistry === undefined || nodeStaking === undefined) {
    throw new DeploymentError("This chain has no validator registry. Register validators on the home chain.");
  }
  const { operator, attester, publicUrl, commission = DEFAULT_COMMISSION } = registration;
  const account = await operator.getAddress();
  if ((await validatorRegistry.operatorOf(account)).signer === attester.address) return;
  const position = registration.position ?? (await ensureCoreNode(await nodeStaking.getAddress(), operator, options));
  const terms = {
    position,
    signer: attester.address,
    ...commission,
    publicUrl,
    consent: await consentOf(validatorRegistry, account, attester),
  };
  const call = await validatorRegistry.register.populateTransaction(terms);
  await sendWithMargin(operator, `register ${account}`, call, options);
}

/** Returns a signature with which the signing key `attester` consents to being registered to the operator `account`. */
export async function consentOf(registry: Registry, account: string, attester: BaseWallet): Promise<string> {
  const digest = await consentDigestOf(registry, account, attester.address);
  return attester.signingKey.sign(digest).compactSerialized;
}

/**
 * Computes the digest that a signing key signs as its consent. Never read it from the registry, because the RPC endpoint
 * could return the hash of a transaction or of a slashable header instead.
 */
export async function consentDigestOf(registry: Registry, operator: string, signer: string): Promise<string> {
  const provider = registry.runner?.provider;
  if (provider == null) throw new DeploymentError("The validator registry is not connected to a provider.");
  const { chainId } = await provider.getNetwork();
  const domain = signerClaimDomain(chainId, await registry.getAddress());
  return TypedDataEncoder.hash(domain, SIGNER_CLAIM_TYPES, { operator, signer });
}

/** Returns the position of the operator's core node in the pool at `address`, and stakes one if it has none. */
async function ensureCoreNode(address: string, operator: Signer, options: Sending): Promise<bigint> {
  const nodes = new NodeStakingClient(providerOf(operator), { contract: () => ({ address }) });
  const hasSent = (await operator.getNonce()) > 0;
  const held = hasSent ? await findCoreNode(nodes, await operator.getAddress()) : undefined;
  if (held !== undefined) return held;
  const receipt = await sendWithMargin(operator, "stake a core node", await nodes.prepareStake("core"), options);
  const opened = nodes.openedPosition(receipt);
  if (opened === undefined) {
    throw new DeploymentError(`The staking transaction ${receipt.hash} did not open a core node.`);
  }
  return opened.id;
}

/**
 * How many of the newest positions to search for an account's core node. Each takes one call, because public RPC
 * endpoints do not serve logs.
 */
const SEARCHED = 500n;

/**
 * Returns the newest core node that `account` holds among the last `searched` positions.
 * @throws `DeploymentError` if it finds none and older positions remain unchecked.
 */
export async function findCoreNode(
  nodes: NodeStakingClient,
  account: string,
  searched = SEARCHED,
): Promise<bigint | undefined> {
  const last = await nodes.lastPositionId();
  for (let position = last; position > 0n; position--) {
    if (last - position === searched) {
      throw new DeploymentError(
        `${account} has no core node among the last ${searched} staking positions. Pass --position with the ID of ` +
          "an older core node, or of a new one that you create with node:pledge.",
      );
    }
    if ((await nodes.ownerOf(position)) !== account) continue;
    if ((await nodes.kindOf(position)) === "core" && (await nodes.stateOf(position)) === "held") return position;
  }
  return undefined;
}

async function sendWithMargin(
  signer: Signer,
  step: string,
  { to, data = "0x", value = 0n }: Request,
  options: Sending,
): Promise<TransactionReceipt> {
  const gasLimit = withGasMargin(await signer.estimateGas({ to, data, value }));
  return sendStep(signer, step, { to, data, value, gasLimit }, options);
}

/**
 * Publishes the registered operators' signing keys as the next epoch (signer set) of the home chain's gateway. Anyone
 * can do this, but the registry rejects it if the last epoch is too recent.
 * @throws `DeploymentError` if the transaction does not succeed.
 */
export async function publishEpoch(registry: Registry, caller: Signer, options: Sending = {}): Promise<Rotation> {
  const call = await registry.publishEpoch.populateTransaction();
  const { blockNumber: blockTag } = await sendWithMargin(caller, "publish the epoch", call, options);
  return pollFor("the RPC endpoint to return the published epoch", () => latestEpochOf(registry, blockTag), options);
}

/** Reads the registry's latest epoch, as of the given block. */
export async function latestEpochOf(registry: Registry, blockTag: number | "latest" = "latest"): Promise<Rotation> {
  const epoch = await registry.latestEpoch({ blockTag });
  const { validUntil, signers } = await registry.epochRecord(epoch, { blockTag });
  return { epoch, validUntil, signers: [...signers] };
}

/** The longest time for which a gateway allows an epoch to be valid. Mirrors `Quorum.MAX_VALIDITY`. */
export const MAX_VALIDITY_SECONDS = 7n * 86_400n;

/**
 * Returns the epoch with which a remote chain's gateway can be deployed. The expiry is capped at the maximum validity
 * period, because the remote chain's clock may be behind the home chain's.
 */
export async function genesisOf(epoch: Rotation, business: Provider): Promise<Rotation> {
  const now = BigInt((await business.getBlock("latest"))?.timestamp ?? 0);
  const latest = now + MAX_VALIDITY_SECONDS;
  return { ...epoch, validUntil: epoch.validUntil < latest ? epoch.validUntil : latest };
}
