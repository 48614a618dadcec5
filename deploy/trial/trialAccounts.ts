import { existsSync } from "node:fs";
import { Wallet, computeHmac, toUtf8Bytes, type Provider } from "ethers";
import { loadPrivateKey } from "../../runtime/config/keystore";
import { terminalPrompt } from "../../runtime/secrets/passwordPrompt";
import { RelayerError } from "../../runtime/errors";
import { DeploymentError } from "../deploymentError";
import { deployTrialCommand, TRIAL_CHAIN_ID, type TrialPaths } from "./trialNetwork";
import { printError } from "../../sdk/terminal";

/** The smallest signer set that a gateway accepts on a public chain. */
const VALIDATORS = 4;

/** The three keys of a validator. */
export interface TrialValidator {
  /** A name such as `validator-1`. */
  readonly name: string;
  /** Stakes the collateral and registers. */
  readonly owner: Wallet;
  /** Signs lane headers. It never holds funds. */
  readonly signer: Wallet;
  /** Pays for the relayer's transactions. */
  readonly sender: Wallet;
}

/** Every account of a trial. */
export interface TrialAccounts {
  /** The trial key itself, which deploys the contracts and funds the other accounts. */
  readonly deployer: Wallet;
  readonly multisig: Wallet;
  readonly guardian: Wallet;
  readonly council: Wallet;
  readonly sequencer: Wallet;
  readonly sponsor: Wallet;
  readonly validators: readonly TrialValidator[];
  /** The password of the derived accounts' keystores. */
  readonly keystorePassword: string;
}

/**
 * Derives a trial's accounts. Each key is the HMAC-SHA256 of a label under the trial key, so one backup covers all of
 * them, and none of them reveals the trial key.
 */
export function deriveTrialAccounts(trialKey: string, provider: Provider | null = null): TrialAccounts {
  const secretOf = (label: string): string =>
    computeHmac("sha256", trialKey, toUtf8Bytes(`gamenet trial ${TRIAL_CHAIN_ID} ${label}`));
  const walletOf = (label: string): Wallet => new Wallet(secretOf(label), provider);
  return {
    deployer: new Wallet(trialKey, provider),
    multisig: walletOf("multisig"),
    guardian: walletOf("guardian"),
    council: walletOf("council"),
    sequencer: walletOf("sequencer"),
    sponsor: walletOf("sponsor"),
    validators: Array.from({ length: VALIDATORS }, (_, index) => ({
      name: `validator-${index + 1}`,
      owner: walletOf(`owner ${index + 1}`),
      signer: walletOf(`signer ${index + 1}`),
      sender: walletOf(`sender ${index + 1}`),
    })),
    keystorePassword: secretOf("keystore password"),
  };
}

/**
 * Lists the accounts that can hold funds. As on a local network, `--from 0` is the deployer, 1 the multisig, 2 the
 * guardian, 3 to 6 the validators' owners, and 7 the sequencer.
 */
export function walletsOf(accounts: TrialAccounts): readonly Wallet[] {
  const { deployer, multisig, guardian, sequencer, council, sponsor, validators } = accounts;
  const owners = validators.map(({ owner }) => owner);
  const senders = validators.map(({ sender }) => sender);
  return [deployer, multisig, guardian, ...owners, sequencer, council, sponsor, ...senders];
}

/**
 * Decrypts the trial key and derives the trial's accounts.
 * @throws `DeploymentError` if there is no trial key, or if it cannot be decrypted.
 */
export async function loadTrialAccounts(paths: TrialPaths, provider: Provider): Promise<TrialAccounts> {
  const { keystore } = paths;
  if (!existsSync(keystore)) {
    const remedy = existsSync(paths.deployment)
      ? `Restore it from a backup, or delete ${paths.deployment} and create a new trial`
      : "Create a trial";
    throw new DeploymentError(`There is no trial key at ${keystore}. ${remedy} with: ${deployTrialCommand()}`);
  }
  const passwordFile = existsSync(paths.passwordFile) ? paths.passwordFile : undefined;
  const warn = (message: string, { path }: Readonly<Record<string, unknown>>): void => {
    printError(`${String(path)}: ${message}`);
  };
  try {
    const trialKey = await loadPrivateKey({ keystore, passwordFile }, { prompt: terminalPrompt(), warn });
    return deriveTrialAccounts(trialKey, provider);
  } catch (error) {
    if (!(error instanceof RelayerError)) throw error;
    throw new DeploymentError(
      `Cannot open the trial key ${keystore}: ${error.message}. Restore it and ${paths.passwordFile} from a backup. ` +
        "To give up this key and its funds instead, move both files to another folder, and deploy again.",
      { cause: error },
    );
  }
}
