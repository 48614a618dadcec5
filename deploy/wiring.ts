import { Contract, ZeroAddress, type Provider } from "ethers";
import type { FunctionName } from "../protocol/contractAbi";
import type { DeployedAbis } from "../protocol/deployedAbis";
import { interfaceOf, type ArtifactSource, type ContractName } from "./contracts";
import { finding, type Finding } from "./finding";
import type { DeploymentFile } from "./deploymentFile/deploymentFile";

/**
 * A wire: a setter that is called once to give a contract the addresses of later-deployed contracts whose calls it
 * trusts.
 */
interface WireOf<Name extends ContractName> {
  readonly contract: Name;
  readonly setter: FunctionName<DeployedAbis[Name]>;
  /**
   * The contracts that are passed to the setter, in argument order. Each is keyed by the getter that returns its
   * address.
   */
  readonly peers: Readonly<Partial<Record<FunctionName<DeployedAbis[Name]>, ContractName>>>;
}
type Wire = { [Name in ContractName]: WireOf<Name> }[ContractName];

/**
 * The wires that grant authority over signer sets, BNB stakes and delegations. They are not roles, so ADMIN can neither
 * grant nor revoke this authority once it is set.
 */
const WIRES: readonly Wire[] = [
  { contract: "Gateway", setter: "setRegistry", peers: { registry: "ValidatorRegistry" } },
  { contract: "NodeStaking", setter: "setRegistry", peers: { registry: "ValidatorRegistry" } },
  { contract: "Delegation", setter: "setRegistry", peers: { registry: "ValidatorRegistry" } },
  { contract: "Delegation", setter: "setLiveness", peers: { liveness: "Liveness" } },
  { contract: "ValidatorRegistry", setter: "setLiveness", peers: { liveness: "Liveness" } },
  {
    contract: "ValidatorRegistry",
    setter: "setSlashers",
    peers: { slashing: "Slashing", certificateSlashing: "CertificateSlashing" },
  },
];

/** The findings for one wire on chain, and the call that sets the wire. */
export interface WireState {
  readonly findings: readonly Finding[];
  readonly target: string;
  readonly data: string;
}

/**
 * Reads the wires of the contracts in the deployment file. If a peer contract is not deployed on this chain, its
 * address is expected to be zero.
 */
export function readWiring(
  { contracts }: DeploymentFile,
  provider: Provider,
  artifacts: ArtifactSource,
): Promise<readonly WireState[]> {
  const addressOf = (name: ContractName): string => contracts[name]?.address ?? ZeroAddress;
  const read = async ({ contract, setter, peers }: Wire): Promise<WireState> => {
    const target = addressOf(contract);
    const deployed = new Contract(target, interfaceOf((await artifacts(contract)).abi), provider);
    const findings = Object.entries(peers).map(async ([getter, peer]) =>
      finding(`${contract} ${getter}`, addressOf(peer), await deployed.getFunction(getter)()),
    );
    const data = deployed.interface.encodeFunctionData(setter, Object.values(peers).map(addressOf));
    return { findings: await Promise.all(findings), target, data };
  };
  return Promise.all(WIRES.filter(({ contract }) => contracts[contract] !== undefined).map(read));
}
