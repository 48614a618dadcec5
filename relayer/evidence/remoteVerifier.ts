import { GATEWAY } from "../../protocol/abi/gateway";
import { ContractView } from "../layer2/contract/contractView";
import type { Statement } from "../store/statement";
import type { EvidenceChain, EvidenceDeps } from "./evidenceDeps";
import type { Validator, Verdict, Verifier } from "./verifier";

/**
 * The verifier of a relayer that does not have the home chain. It cannot read the registry, so it takes the signer sets
 * from the gateways, and it can only recognize equivocations. A slashed key leaves the sets, which closes its evidence.
 */
export class RemoteVerifier implements Verifier {
  readonly time: bigint;

  constructor(
    private readonly deps: Pick<EvidenceDeps, "chains" | "clock">,
    private readonly signal: AbortSignal,
  ) {
    this.time = BigInt(Math.floor(deps.clock.now() / 1_000));
  }

  async validatorOf(signer: string): Promise<Validator> {
    for (const chain of this.deps.chains) {
      if ((await this.signersOf(chain)).includes(signer)) return { account: signer, signer, collateral: "slashable" };
    }
    return { account: signer, signer, collateral: "none" };
  }

  async isLiable(statement: Statement): Promise<"yes" | "no" | "later"> {
    if (!("header" in statement)) return "no";
    const { header, signer } = statement;
    const source = this.deps.chains.find(({ chainId }) => chainId === header.source);
    if (source === undefined) return "no";
    const signers = await this.signersOf(source, header.epoch);
    if (signers.length === 0) return "later";
    return signers.includes(signer) ? "yes" : "no";
  }

  async verify(): Promise<Verdict> {
    return "pending";
  }

  /** Returns the signer set of an epoch, which defaults to the gateway's current one. */
  private async signersOf({ gateway, reader }: EvidenceChain, epoch?: bigint): Promise<readonly string[]> {
    const { signal } = this;
    const view = new ContractView(GATEWAY, gateway, reader);
    const block = await reader.finalized(signal);
    return view.read("signersOf", [epoch ?? (await view.read("currentEpoch", [], block, signal))], block, signal);
  }
}
