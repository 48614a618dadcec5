import { GATEWAY, type GatewayAbi } from "../../protocol/abi/gateway";
import { NODE_STAKING } from "../../protocol/abi/nodeStaking";
import { ROLLUP } from "../../protocol/abi/rollup";
import { VALIDATOR_REGISTRY, type ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import type { AbiTypes, ContractAbi, Views } from "../../protocol/contractAbi";
import { rotationDigest, type Target } from "../../protocol/crosschain/header";
import type { Attestation, RotationAttestation, VerifiedBlock } from "../../runtime/ports";
import { OPERATOR_STATUS } from "../cassini/operatorStatus";
import { ContractView } from "../layer2/contract/contractView";
import type { LaneExcerpt } from "../store/repositories/evidenceRepository";
import type { Statement } from "../store/statement";
import type { EvidenceDeps, HomeChain } from "./evidenceDeps";
import { verifyAcknowledgments, verifyMessages } from "./falseHeaders";
import { laneOf } from "./ownRecords";
import { standaloneProof } from "./proofs";
import type { Validator, Verdict, Verifier } from "./verifier";

/**
 * Applies the rules of `Slashing` and `CertificateSlashing` to the home chain's state at a finalized block.
 *
 * Simulating a proof would be shorter, but the result of a simulation cannot be verified. One lagging or lying RPC
 * endpoint could then make an honest signature look false.
 */
export class HomeVerifier implements Verifier {
  readonly time: bigint;
  private readonly registry: Views<ValidatorRegistryAbi>;
  private readonly gateway: Views<GatewayAbi>;

  constructor(
    private readonly home: HomeChain,
    private readonly block: VerifiedBlock,
    private readonly deps: Pick<EvidenceDeps, "lanes" | "store">,
    private readonly signal: AbortSignal,
  ) {
    this.time = block.timestamp;
    this.registry = this.views(VALIDATOR_REGISTRY, home.registry);
    this.gateway = this.views(GATEWAY, home.gateway);
  }

  async validatorOf(key: string): Promise<Validator> {
    const { operator: account, since } = await this.registry("keyOf", key);
    if (since === 0n) return { account, signer: key, collateral: "none" };
    const { status, signer } = await this.registry("operatorOf", account);
    if (status === OPERATOR_STATUS.slashed) return { account, signer, collateral: "slashed" };
    const nodes = this.views(NODE_STAKING, await this.registry("NODES"));
    const [position] = await nodes("depositOf", account);
    return { account, signer, collateral: (await nodes("principalOf", position)) > 0n ? "slashable" : "none" };
  }

  async isLiable(statement: Statement): Promise<"yes" | "no" | "later"> {
    if ("rotation" in statement) {
      const { since } = await this.registry("keyOf", statement.signer);
      return since !== 0n && since < statement.rotation.epoch ? "yes" : "no";
    }
    const { epoch } = "header" in statement ? statement.header : statement.certificate;
    if (epoch > (await this.registry("latestEpoch"))) return "later";
    const [, signers] = await this.registry("epochRecord", epoch);
    return signers.includes(statement.signer) ? "yes" : "no";
  }

  async verify(statement: Statement, known: LaneExcerpt | undefined): Promise<Verdict> {
    if ("header" in statement) return this.verifyHeader(statement, known);
    if ("rotation" in statement) return this.verifyRotation(statement);
    const { batchHash, number } = statement.certificate;
    const rollup = this.views(ROLLUP, statement.target.rollup);
    // A fraud proof can still roll a canonical batch back.
    if (await rollup("isCanonicalOrDiscarded", batchHash, number)) return "pending";
    return { proof: standaloneProof(statement), statements: [statement] };
  }

  /** A header that is not provably false stays pending, because its signer may sign a conflicting one later. */
  private async verifyHeader(statement: Attestation, known: LaneExcerpt | undefined): Promise<Verdict> {
    const { header, target } = statement;
    const lane = laneOf(this.deps.lanes, header, target);
    if (lane === undefined || header.source !== this.home.chainId) return "pending";
    const state = await this.laneTo(target);
    if (state === undefined) return "pending";
    const source = { lane, state, gateway: this.gateway, blocks: this.deps.store.blocks, known };
    const messages = await verifyMessages(statement, source);
    if (typeof messages === "object") return messages;
    const acknowledgments = await verifyAcknowledgments(statement, source);
    return acknowledgments === "pending" ? messages : acknowledgments;
  }

  private async verifyRotation(statement: RotationAttestation): Promise<Verdict> {
    const { rotation, target } = statement;
    const { epoch } = rotation;
    const isHome =
      target.chainId === this.home.chainId && target.gateway.toLowerCase() === this.home.gateway.toLowerCase();
    if (!isHome && (await this.laneTo(target)) === undefined) return "pending";
    const offense = { proof: standaloneProof(statement), statements: [statement] };
    const [validUntil, signers] = await this.registry("epochRecord", epoch);
    if (validUntil === 0n) return offense;
    const published = rotationDigest({ epoch, validUntil, signers: [...signers] }, target);
    return published === rotationDigest(rotation, target) ? "cleared" : offense;
  }

  /** Returns the state of the home gateway's lane to `target`, or undefined if it has no such lane. */
  private async laneTo({ chainId, gateway }: Target) {
    if (!(await this.gateway("laneChainIds")).includes(chainId)) return undefined;
    const state = await this.gateway("laneState", chainId);
    return state.remoteGateway.toLowerCase() === gateway.toLowerCase() ? state : undefined;
  }

  private views<Abi extends AbiTypes>(contract: ContractAbi<Abi>, address: string): Views<Abi> {
    const view = new ContractView(contract, address, this.home.reader);
    return (name, ...args) => view.read(name, args, this.block, this.signal);
  }
}
