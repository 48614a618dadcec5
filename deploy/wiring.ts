import { Contract, ZeroAddress, type Provider } from "ethers";
import type { FunctionName } from "../protocol/contractAbi";
import type { DeployedAbis } from "../protocol/deployedAbis";
import { interfaceOf, type ArtifactSource, type ContractName } from "./contracts";
import { finding, type Finding } from "./finding";
import type { DeploymentFile } from "./deploymentFile/deploymentFile";

/** A function that tells a contract, once, which later contracts it obeys. */
interface WireOf<Name extends ContractName> {
  readonly contract: Name;
  readonly setter: FunctionName<DeployedAbis[Name]>;
  /** The setter's arguments in order, by the getters that return them. */
  readonly peers: Readonly<Partial<Record<FunctionName<DeployedAbis[Name]>, ContractName>>>;
}
type Wire = { [Name in ContractName]: WireOf<Name> }[ContractName];

/** Authority over signer sets, nodes and bonds. It is no role, so ADMIN can neither grant nor revoke it. */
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

/** A wire as a chain has it, and the call that sets it. */
export interface WireState {
  readonly findings: readonly Finding[];
  readonly target: string;
  readonly data: string;
}

/** Reads the wires of the recorded contracts. A peer that the chain does not have is expected to be zero. */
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
