import { Wallet, toBeHex } from "ethers";
import type { ConfigurableTaskDefinition } from "hardhat/types";
import type { ContractTypes } from "../../deploy/contracts";
import { consentDigestOf, consentOf } from "../../deploy/operators";
import { keystoreAddress, loadPrivateKey } from "../../runtime/config/keystore";
import { terminalPrompt } from "../../runtime/secrets/passwordPrompt";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { parseAccount } from "../parseValues";
import type { Session } from "../session";
import { printError } from "../../sdk/terminal";
import { currentDryRun } from "../dryRun/dryRun";

const CONSENT_BYTES = 64;

/** Display labels, indexed by the registry's `OperatorStatus` enum. */
export const STATUS_LABELS = [
  "not registered",
  "candidate",
  "active",
  "standby",
  "inactive",
  "closed",
  "slashed",
] as const;
/** Explanations of why a validator is inactive, indexed by the registry's `Absence` enum. */
export const ABSENCE_LABELS = ["", "it left the validator set", "it missed attestations"] as const;
/** The value of the registry's `Absence` enum for an operator that was jailed. */
export const ABSENCE = { missed: 2n } as const;
/** The values of the registry's `OperatorStatus` enum that tasks compare against. */
export const STATUS = {
  none: 0n,
  candidate: 1n,
  active: 2n,
  standby: 3n,
  inactive: 4n,
  closed: 5n,
  slashed: 6n,
} as const;

/** The contracts that hold validator state. `address` is the registry's address. */
export interface Validators {
  readonly registry: ContractTypes["ValidatorRegistry"];
  readonly delegation: ContractTypes["Delegation"];
  readonly nodes: ContractTypes["NodeStaking"];
  readonly liveness: ContractTypes["Liveness"];
  readonly address: string;
}

export async function openRegistry(session: Session): Promise<Validators> {
  const { validatorRegistry, delegation, nodeStaking, liveness } = await openDeployment(session);
  if (
    validatorRegistry === undefined ||
    delegation === undefined ||
    nodeStaking === undefined ||
    liveness === undefined
  ) {
    throw new TaskError("This chain has no validators. Set --network to the home chain.");
  }
  const address = await validatorRegistry.getAddress();
  return { registry: validatorRegistry, delegation, nodes: nodeStaking, liveness, address };
}

/** CLI parameters that specify a signing key: either its keystore, or its address and its consent signature. */
export interface KeyArgs {
  readonly keystore?: string;
  readonly passwordFile?: string;
  readonly signer?: string;
  readonly consent?: string;
}

export function withKeyParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition
    .addOptionalParam(
      "keystore",
      "Path to the signing key's encrypted keystore, created by the relayer's keys new command",
    )
    .addOptionalParam("passwordFile", "File that contains the keystore's password (default: prompt for it)")
    .addOptionalParam("signer", "Address of the signing key, if it is stored elsewhere. Requires --consent")
    .addOptionalParam("consent", "The signing key's consent, which the relayer's keys consent command prints");
}

/**
 * Returns the signing key's address and its consent, which is a signature by that key that agrees to its use by this
 * operator.
 */
export async function keyWithConsent(
  registry: ContractTypes["ValidatorRegistry"],
  operator: string,
  args: KeyArgs,
): Promise<{ readonly signer: string; readonly consent: string }> {
  if (args.keystore !== undefined) {
    const source = { keystore: args.keystore, passwordFile: args.passwordFile };
    const warn = (message: string): void => printError(`${args.keystore}: ${message}`);
    const unusable = (error: Error): never => {
      throw new TaskError(`--keystore ${args.keystore}: ${error.message}`, error);
    };
    const dryRun = currentDryRun();
    if (dryRun !== undefined) {
      const signer = await keystoreAddress(args.keystore, args.passwordFile, terminalPrompt()).catch(unusable);
      dryRun.addAction(`sign the consent of ${signer}, for which the calldata below has zeros`);
      dryRun.hasPrerequisite = true;
      return { signer, consent: toBeHex(0, CONSENT_BYTES) };
    }
    const wallet = new Wallet(await loadPrivateKey(source, { prompt: terminalPrompt(), warn }).catch(unusable));
    return { signer: wallet.address, consent: await consentOf(registry, operator, wallet) };
  }
  if (args.signer === undefined) {
    throw new TaskError("The signing key is missing. Pass either --keystore, or both --signer and --consent.");
  }
  const signer = parseAccount("signer", args.signer);
  if (args.consent === undefined) {
    const digest = await consentDigestOf(registry, operator, signer);
    throw new TaskError(
      `--consent is missing. Run \`relayer keys consent ${operator}\` on the relayer's machine to get it. ` +
        `Alternatively, use the key ${signer} to sign the digest ${digest}, and pass the signature in its 64-byte ` +
        "form (EIP-2098).",
    );
  }
  return { signer, consent: args.consent };
}
