import { HDNodeWallet, Mnemonic, ZeroAddress } from "ethers";
import { throwInvalid } from "../deploymentError";
import { REHEARSAL_GROUPS, rehearsalOwners } from "../rehearsal";
import type { EnvironmentReader } from "./environment";
import type { Report } from "./problems";

/** The well-known mnemonic from which all development nodes derive their accounts. */
export const DEV_MNEMONIC = "test test test test test test test test test test test junk";
const DEV_ACCOUNTS = 20;

/** Addresses of the development accounts. They are derived only once, because that is slow. */
let devAccounts: ReadonlySet<string> | undefined;

/** Returns true if everyone knows the private key of a checksummed address, because a local chain uses it. */
export function isDevAccount(address: string): boolean {
  devAccounts ??= deriveDevAccounts();
  return devAccounts.has(address);
}

/**
 * Validates the accounts in the deployment parameters. An account that receives roles or funds must not be the
 * deployer, which keeps nothing after the deployment. On a live network, no account may have a publicly known private
 * key.
 */
export class AccountRules {
  /**
   * @param deployer Undefined if no key is configured yet, which skips the rules that concern the deployer.
   * @param report Receives each problem, and throws a `DeploymentError` by default.
   */
  constructor(
    readonly deployer: string | undefined,
    readonly live: boolean,
    readonly report: Report = throwInvalid,
  ) {}

  /**
   * Validates an account that will receive roles or funds. Rejects the zero address, the deployer and, on a live
   * network, a development account.
   */
  require(key: string, account: string): void {
    if (account === ZeroAddress) {
      this.report(key, "must not be the zero address.");
    } else if (account === this.deployer) {
      this.report(
        key,
        `must not be the deployer ${account}, which keeps no roles or funds from the deployment. Use another account.`,
      );
    }
    this.requireSecret(key, account);
  }

  /** Rejects a development account on a live network, because its private key is public. */
  requireSecret(key: string, account: string): void {
    if (!this.live || !isDevAccount(account)) return;
    this.report(key, `${account} is a development account whose private key is public. Use another account.`);
  }

  requireSecretDeployer(): void {
    if (!this.live || this.deployer === undefined || !isDevAccount(this.deployer)) return;
    this.report("DEPLOYER_KEY", "is a publicly known development key. Generate your own key.");
  }
}

/** Reads an address from the setting `key`, or returns `fallback` if it is not set. */
export function readAccount(read: EnvironmentReader, key: string, fallback: string): string {
  return read.optional(key) === undefined ? fallback : read.address(key, "an account");
}

function deriveDevAccounts(): ReadonlySet<string> {
  const root = HDNodeWallet.fromMnemonic(Mnemonic.fromPhrase(DEV_MNEMONIC), "m/44'/60'/0'/0");
  const ofNodes = Array.from({ length: DEV_ACCOUNTS }, (_, index) => root.deriveChild(index));
  return new Set([...ofNodes, ...REHEARSAL_GROUPS.flatMap(rehearsalOwners)].map(({ address }) => address));
}
