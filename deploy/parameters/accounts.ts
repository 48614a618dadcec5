import { HDNodeWallet, Mnemonic, ZeroAddress } from "ethers";
import { DeploymentError, throwInvalid } from "../deploymentError";
import type { EnvironmentReader } from "./environment";

/** The well-known mnemonic from which all development nodes derive their accounts. */
export const DEV_MNEMONIC = "test test test test test test test test test test test junk";
const DEV_ACCOUNTS = 20;

/** Addresses of the development accounts. They are derived only once, because that is slow. */
let devAccounts: ReadonlySet<string> | undefined;

/**
 * Validates the accounts in the deployment parameters. An account that receives roles or funds must not be the
 * deployer, which keeps nothing after the deployment. On a live network, no account may have a publicly known private
 * key.
 */
export class AccountRules {
  private readonly known: ReadonlySet<string>;

  constructor(
    private readonly deployer: string,
    live: boolean,
  ) {
    if (live) {
      devAccounts ??= deriveDevAccounts();
      this.known = devAccounts;
    } else {
      this.known = new Set();
    }
  }

  /**
   * Validates an account that will receive roles or funds. Throws if it is the zero address, the deployer or, on a live
   * network, a development account.
   */
  require(key: string, account: string): void {
    if (account === ZeroAddress) throwInvalid(key, "must not be the zero address.");
    if (account === this.deployer) {
      throwInvalid(
        key,
        `must not be the deployer ${account}, which keeps no roles or funds from the deployment. Use another account.`,
      );
    }
    this.requireSecret(key, account);
  }

  /** Throws if the network is live and the account is a development account, whose private key is public. */
  requireSecret(key: string, account: string): void {
    if (this.known.has(account)) {
      throw new DeploymentError(
        `${account} is a development account whose private key is public. Use another account.`,
        { key },
      );
    }
  }

  requireSecretDeployer(): void {
    if (!this.known.has(this.deployer)) return;
    throw new DeploymentError("is a publicly known development key. Generate your own key.", { key: "DEPLOYER_KEY" });
  }
}

/** Reads an address from the setting `key`, or returns `fallback` if it is not set. */
export function readAccount(read: EnvironmentReader, key: string, fallback: string): string {
  return read.optional(key) === undefined ? fallback : read.address(key, "an account");
}

function deriveDevAccounts(): ReadonlySet<string> {
  const root = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(DEV_MNEMONIC), "m/44'/60'/0'/0");
  return new Set(Array.from({ length: DEV_ACCOUNTS }, (_, index) => root.deriveChild(index).address));
}
