import { SigningKey, type BaseWallet, type ContractTransactionReceipt, type Provider, type Signer } from "ethers";
import { NODE_STAKING } from "../protocol/abi/nodeStaking";
import type { Rotation } from "../protocol/crosschain/header";
import type { ContractTypes } from "./contracts";
import { DeploymentError } from "./deploymentError";
import { withGasMargin } from "../protocol/gasMargin";

type Registry = ContractTypes["ValidatorRegistry"];

/** The home chain's contracts that an operator registers with. */
export interface ValidatorContracts {
  readonly validatorRegistry: Registry | undefined;
  readonly nodeStaking: ContractTypes["NodeStaking"] | undefined;
}

/** The value of `NodeKind.Core` in `NodeStaking`. A core node is the BNB stake that a validator needs as collateral. */
export const CORE_NODE = 1n;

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
  /** The position ID of the operator's existing core node. By default, a new core node is staked. */
  readonly position?: bigint;
  readonly commission?: CommissionTerms;
}

/** Registers an operator. A genesis operator becomes a validator immediately, and anyone else a candidate. */
export async function registerOperator(
  { validatorRegistry, nodeStaking }: ValidatorContracts,
  registration: OperatorRegistration,
): Promise<ContractTransactionReceipt | null> {
  if (validatorRegistry === undefined || nodeStaking === undefined) {
    throw new DeploymentError("This chain has no validator registry. Register validators on the home chain.");
  }
  const { operator, attester, publicUrl, commission = DEFAULT_COMMISSION } = registration;
  const account = await operator.getAddress();
  const position = registration.position ?? (await stakeCoreNode(nodeStaking, operator));
  const terms = {
    position,
    signer: attester.address,
    ...commission,
    publicUrl,
    consent: await consentOf(validatorRegistry, account, attester),
  };
  const { register } = validatorRegistry.connect(operator);
  const sent = await register(terms, { gasLimit: withGasMargin(await register.estimateGas(terms)) });
  return sent.wait();
}

/** Returns a signature with which the signing key `attester` consents to being registered to the operator `account`. */
export async function consentOf(registry: Registry, account: string, attester: BaseWallet): Promise<string> {
  const digest = await registry.signerClaimDigest(account, attester.address);
  return new SigningKey(attester.privateKey).sign(digest).compactSerialized;
}

async function stakeCoreNode(nodes: ContractTypes["NodeStaking"], operator: Signer): Promise<bigint> {
  const value = await nodes.priceOf(CORE_NODE);
  const { pledge } = nodes.connect(operator);
  const gasLimit = withGasMargin(await pledge.estimateGas(CORE_NODE, 0n, { value }));
  const sent = await pledge(CORE_NODE, 0n, { value, gasLimit });
  const receipt = await sent.wait();
  for (const log of receipt?.logs ?? []) {
    const event = NODE_STAKING.parseLog(log);
    if (event?.name === "NodePledged") return event.args.position;
  }
  throw new DeploymentError(`The staking transaction ${sent.hash} did not open a core node.`);
}

/**
 * Publishes the registered operators' signing keys as the next epoch (signer set) of the home chain's gateway. Anyone
 * can do this.
 */
export async function publishEpoch(registry: Registry, caller: Signer): Promise<Rotation> {
  const sent = await registry.connect(caller).publishEpoch();
  await sent.wait();
  const epoch = await registry.latestEpoch();
  const { validUntil, signers } = await registry.epochRecord(epoch);
  return { epoch, validUntil, signers: [...signers] };
}

/** The longest time for which a gateway allows an epoch to be valid. */
const MAX_VALIDITY_SECONDS = 7n * 86_400n;

/**
 * Returns the epoch with which a remote chain's gateway can be deployed. The expiry is capped at the maximum validity
 * period, because the remote chain's clock may be behind the home chain's.
 */
export async function genesisOf(epoch: Rotation, business: Provider): Promise<Rotation> {
  const now = BigInt((await business.getBlock("latest"))?.timestamp ?? 0);
  const latest = now + MAX_VALIDITY_SECONDS;
  return { ...epoch, validUntil: epoch.validUntil < latest ? epoch.validUntil : latest };
}
