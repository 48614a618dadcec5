import { ZeroAddress, isError, type Provider } from "ethers";
import { SAFE_CONTROL } from "../protocol/abi/safeControl";
import { posterCodeProblem } from "../protocol/layer2/posterCode";
import { SENTINEL } from "../protocol/safe";
import type { DeploymentParameters } from "./parameters";
import { isDevAccount, type AccountRules } from "./parameters/accounts";
import { REHEARSAL_GROUPS, isRehearsal, rehearsalOwners } from "./rehearsal";
import { BSC_CHAIN_ID } from "../protocol/chains";
import type { Report } from "./parameters/problems";
import { VESTING_GROUPS } from "./parameters/token";
import { contractName } from "../sdk/receivers/contractName";
import { findLoss, isToken, type Payment } from "../sdk/receivers/receiverRule";
import { describeLoss } from "../sdk/receivers/requireReceiver";

/** What the configured accounts are on the chain, for the deployer to review before anything is sent. */
export interface AccountReport {
  /**
   * A line for each account that needs a review, such as `MULTISIG 0x…: a Safe that needs 3 of 5 owners (…)`, and then
   * one line for all other settings.
   */
  readonly descriptions: readonly string[];
  /** Findings that may be intentional but are risky. Accounts with the same finding share a line. */
  readonly cautions: readonly string[];
}

interface Safe {
  readonly kind: "safe";
  readonly owners: readonly Located[];
  readonly threshold: bigint;
  readonly modules: readonly string[];
}

/**
 * What is at an address. A `delegated` account is an externally owned account (EOA) with an EIP-7702 delegation, which
 * its private key still controls. An `unused` address has no code and has sent no transaction, so nothing shows that
 * anyone controls it on this chain.
 */
type Account = Safe | { readonly kind: "eoa" | "delegated" | "unused" | "token" | "contract" };

/** An account together with its address. */
type Located = Account & { readonly address: string };

/**
 * What a setting needs from its account:
 * - `multisig`: No single key may control it.
 * - `permanent`: It receives funds and can never be replaced.
 * - `replaceable`: A mistake can be corrected after the deployment.
 * - `key`: It is replaceable, and usually a key that `init` has just created.
 */
type Need = "multisig" | "permanent" | "replaceable" | "key";

interface Setting {
  readonly key: string;
  readonly address: string;
  readonly need: Need;
}

/** A setting whose account has been looked up. */
interface Checked extends Setting {
  readonly account: Located;
  /** A risk that the account carries, phrased so that it can follow a list of accounts. */
  readonly caution: string | undefined;
}

/** The code of an EOA with an EIP-7702 delegation starts with these bytes. */
const DELEGATION_PREFIX = "0xef0100";
const MAX_LISTED_MODULES = 10;
/** How many levels of Safes that own other Safes are followed. The limit also ends cycles. */
const MAX_NESTING = 3;

const EOA_REMEDY = "On a test network, you can set ALLOW_EOA_MULTISIG to true instead.";

/** What the replaceable accounts that receive funds are paid in. */
const PAYMENTS: Readonly<Record<string, Payment>> = {
  TREASURY: "native",
  COMMUNITY: "token",
  POSTING_RECEIVER: "native",
};

const KINDS = {
  eoa: "an externally owned account",
  delegated: "an externally owned account with an EIP-7702 delegation",
  unused: "an address that has no code and has never sent a transaction",
  token: "a token contract",
  contract: "a contract that is not a Safe",
} as const;

/**
 * Looks up every configured account on the chain, because roles and funds that go to an address that nobody controls
 * are lost. This catches mistakes, such as a Safe that exists only on another chain, but not a deliberate imitation.
 *
 * Each account that is not what its setting needs goes to `rules.report`, which throws by default.
 */
export async function checkAccounts(
  provider: Provider,
  parameters: DeploymentParameters,
  rules: AccountRules,
  settings: readonly Setting[] = settingsOf(parameters),
): Promise<AccountReport> {
  const accounts = new Map<string, Located>();
  const locate = async (address: string): Promise<Located> => {
    const account = accounts.get(address) ?? { address, ...(await inspect(provider, address, MAX_NESTING)) };
    accounts.set(address, account);
    return account;
  };
  const checked: Checked[] = [];
  for (const setting of settings) {
    const account = await locate(setting.address);
    await requireSecretKeys(setting, account, provider, rules);
    const objection = await objectionTo(setting, account, provider, parameters, rules);
    if (objection !== undefined) rules.report(setting.key, objection.message, objection.dependsOn);
    checked.push({ ...setting, account, caution: cautionAbout(setting, account) });
  }
  const administrators = {
    MULTISIG: await locate(parameters.multisig),
    GUARDIAN: await locate(parameters.guardian),
    SECURITY_COUNCIL: await locate(parameters.council),
  };
  const sharedKeys = checkIndependence(administrators, parameters, rules.report);
  const { descriptions, cautions } = summarize(checked);
  return { descriptions, cautions: [...cautions, ...sharedKeys] };
}

/** Applies the checks of {@link checkAccounts} to an account that is to become the security council later. */
export function checkCouncil(
  provider: Provider,
  parameters: DeploymentParameters,
  rules: AccountRules,
  council: string,
): Promise<AccountReport> {
  const setting = { key: "SECURITY_COUNCIL", address: council, need: "multisig" } as const;
  return checkAccounts(provider, { ...parameters, council }, rules, [setting]);
}

/** Reports each publicly known key that signs for an account. Only a rehearsal's chain may have the rehearsal's Safes. */
async function requireSecretKeys(
  { key }: Setting,
  account: Located,
  provider: Provider,
  rules: AccountRules,
): Promise<void> {
  if (!rules.live) return;
  for (const signer of keysOf(account).filter(isDevAccount)) {
    const isRehearsalOwner = REHEARSAL_GROUPS.flatMap(rehearsalOwners).some(({ address }) => address === signer);
    if (!isRehearsalOwner || !(await isRehearsal(provider))) rules.requireSecret(key, signer);
  }
}

/** Lists the settings that name an account, without placeholders. Those with the strictest needs come first. */
function settingsOf({ multisig, council, guardian, token, registry, delegation, rollup }: DeploymentParameters) {
  const all = (need: Need, key: string, ...addresses: (string | undefined)[]): Setting[] =>
    addresses.flatMap((address) => (address === undefined || address === ZeroAddress ? [] : [{ key, address, need }]));
  return [
    ...all("multisig", "MULTISIG", multisig),
    ...all("multisig", "SECURITY_COUNCIL", council),
    ...VESTING_GROUPS.flatMap((group) => all("permanent", group.toUpperCase(), token?.vesting[group].beneficiary)),
    ...all("replaceable", "GUARDIAN", guardian),
    ...all("replaceable", "TREASURY", registry?.treasury),
    ...all("replaceable", "COMMUNITY", delegation?.community),
    ...all("key", "SEQUENCER", rollup?.sequencer),
    ...all("replaceable", "POSTING_RECEIVER", rollup?.repaid),
    ...all("key", "GENESIS_OPERATORS", ...(registry?.genesisOperators ?? [])),
  ];
}

/** Returns the reason why the account cannot serve for the setting, or undefined if it can. */
async function objectionTo(
  { key, address, need }: Setting,
  account: Located,
  provider: Provider,
  parameters: DeploymentParameters,
  { deployer }: AccountRules,
): Promise<{ readonly message: string; readonly dependsOn?: readonly string[] } | undefined> {
  const isMainnet = parameters.chainId === BSC_CHAIN_ID;
  const because = (advice: string) => ({
    message: `On chain ${parameters.chainId}, ${address} is ${describe(account)}. ${advice}`,
  });
  if (account.kind === "token") {
    return because("It could never use what it receives. Enter an account that you control.");
  }
  if (need === "multisig" && account.kind === "contract") return because("Enter the address of a Safe.");
  if (need === "multisig" && hasSingleKey(account) && !allowsSingleKeys(parameters)) {
    const advice = "One private key controls it. Create a Safe on this chain that needs at least two independent keys.";
    return isMainnet ? because(advice) : { ...because(`${advice} ${EOA_REMEDY}`), dependsOn: ["ALLOW_EOA_MULTISIG"] };
  }
  if (need === "permanent" && account.kind === "unused" && isMainnet) {
    return because("It can never be replaced, so first create its Safe on this chain, or send a transaction from it.");
  }
  if (!hasCode(account)) return undefined;
  const payment = need === "permanent" ? "token" : PAYMENTS[key];
  const loss = payment && (await findLoss(address, { chain: provider, nameOf: contractName, payment }));
  if (loss !== undefined) {
    return {
      message: `${address} is ${describeLoss(loss)}, which would lose what it receives. Enter another account.`,
    };
  }
  if (key === "TREASURY" && !(await acceptsTransfers(provider, address, deployer))) {
    return because("It rejects plain transfers, so it could not receive its BNB. Enter an account that accepts them.");
  }
  const message = key === "SEQUENCER" ? posterCodeProblem(address, await provider.getCode(address)) : undefined;
  return message === undefined ? undefined : { message };
}

function cautionAbout({ need }: Setting, account: Located): string | undefined {
  if (need === "multisig" && hasSingleKey(account)) return "not a multisig, so one private key has full control.";
  if (account.kind === "unused" && need !== "key") {
    return "never used on this chain. If you meant a Safe, create it here first.";
  }
  if (account.kind === "contract") return "a contract that is not a Safe. Check that it can send transactions.";
  if (account.kind === "safe" && account.modules.length > 0) {
    return `a Safe with modules, which can act without the owners' signatures: ${account.modules.join(", ")}.`;
  }
  return undefined;
}

/** Mentions each account only under its first setting, and folds the settings that need no review into one line. */
function summarize(checked: readonly Checked[]): AccountReport {
  const distinct = checked.filter((each) => each === checked.find(({ address }) => address === each.address));
  const risks = new Set(distinct.flatMap(({ caution }) => caution ?? []));
  const cautions = [...risks].map((risk) => {
    const affected = distinct.filter(({ caution }) => caution === risk);
    return `${affected.map(({ key, address }) => `${key} ${address}`).join(", ")}: ${risk}`;
  });
  const described = distinct.filter(
    ({ account, need, caution }) => hasCode(account) || (need === "permanent" && caution === undefined),
  );
  const descriptions = described.map(({ key, address, account }) => `${key} ${address}: ${describe(account)}`);
  const mentioned = [...described, ...distinct.filter(({ caution }) => caution !== undefined)];
  const routine = checked.filter((each) => !mentioned.includes(each));
  if (routine.length === 0) return { descriptions, cautions };
  const labels = routine.map((each) => {
    const first = distinct.find(({ address }) => address === each.address);
    if (first !== each) return `${each.key} (same as ${first?.key})`;
    const isNew = routine.some(({ key, account }) => key === each.key && account.kind === "unused");
    return isNew ? `${each.key} (new)` : each.key;
  });
  return { descriptions: [...descriptions, `also checked: ${[...new Set(labels)].join(", ")}`], cautions };
}

/**
 * Checks the accounts that are meant to restrain each other. Reports a security council if the keys that it shares with
 * another account suffice to control either one, and returns a caution for each pair that shares a key.
 */
function checkIndependence(
  accounts: Readonly<Record<"MULTISIG" | "GUARDIAN" | "SECURITY_COUNCIL", Located>>,
  parameters: DeploymentParameters,
  report: Report,
): readonly string[] {
  const pairs = [
    ["SECURITY_COUNCIL", "MULTISIG"],
    ["GUARDIAN", "MULTISIG"],
    ["SECURITY_COUNCIL", "GUARDIAN"],
  ] as const;
  return pairs.flatMap(([key, otherKey]) => {
    const account = accounts[key];
    const other = accounts[otherKey];
    const shared = keysOf(account).filter((signer) => keysOf(other).includes(signer));
    if (shared.length === 0) return [];
    const problem = `is not independent of ${otherKey}, because they share these keys: ${shared.join(", ")}.`;
    const isCaptured = isControlledBy(account, shared) || isControlledBy(other, shared);
    if (key === "SECURITY_COUNCIL" && isCaptured && !allowsSingleKeys(parameters)) {
      const isMainnet = parameters.chainId === BSC_CHAIN_ID;
      const dependsOn = isMainnet ? [] : ["ALLOW_EOA_MULTISIG"];
      // If the two are one account that must be replaced anyway, saying that they share keys adds nothing.
      if (account === other) dependsOn.push(key);
      report(key, `${problem} Use other owners.${isMainnet ? "" : ` ${EOA_REMEDY}`}`, dependsOn);
    }
    // Identical accounts already have a caution of their own.
    return account === other ? [] : [`${key} ${problem}`];
  });
}

function allowsSingleKeys({ allowEoaMultisig, chainId }: DeploymentParameters): boolean {
  return allowEoaMultisig && chainId !== BSC_CHAIN_ID;
}

function hasSingleKey(account: Located): boolean {
  return keysOf(account).some((signer) => isControlledBy(account, [signer]));
}

function hasCode({ kind }: Account): boolean {
  return kind !== "eoa" && kind !== "unused";
}

/** Lists the addresses that ultimately sign for an account, following Safes that own other Safes. */
function keysOf(account: Located): readonly string[] {
  return account.kind === "safe" ? [...new Set(account.owners.flatMap(keysOf))] : [account.address];
}

function isControlledBy(account: Located, keys: readonly string[]): boolean {
  if (account.kind !== "safe") return keys.includes(account.address);
  return account.owners.filter((owner) => isControlledBy(owner, keys)).length >= account.threshold;
}

function describe(account: Account): string {
  if (account.kind !== "safe") return KINDS[account.kind];
  const owners = account.owners.map(({ address }) => address);
  return `a Safe that needs ${account.threshold} of ${owners.length} owners (${owners.join(", ")})`;
}

async function inspect(provider: Provider, to: string, nesting: number): Promise<Account> {
  const code = await provider.getCode(to);
  if (code === "0x") return { kind: (await provider.getTransactionCount(to)) === 0 ? "unused" : "eoa" };
  // A delegation to a Safe's code would answer like a Safe, so this check must come first.
  if (code.startsWith(DELEGATION_PREFIX)) return { kind: "delegated" };
  const safe = nesting === 0 ? undefined : await readSafe(provider, to, nesting);
  if (safe !== undefined) return safe;
  return { kind: (await isToken(provider, to)) ? "token" : "contract" };
}

/** Returns undefined if the contract is not a Safe that has been set up. */
async function readSafe(provider: Provider, to: string, nesting: number): Promise<Safe | undefined> {
  const owners = await tryCall(provider, to, SAFE_CONTROL.encodeFunctionData("getOwners"), (data) =>
    SAFE_CONTROL.decodeReturned("getOwners", data),
  );
  const threshold = await tryCall(provider, to, SAFE_CONTROL.encodeFunctionData("getThreshold"), (data) =>
    SAFE_CONTROL.decodeReturned("getThreshold", data),
  );
  const firstPage = SAFE_CONTROL.encodeFunctionData("getModulesPaginated", [SENTINEL, MAX_LISTED_MODULES]);
  const page = await tryCall(provider, to, firstPage, (data) =>
    SAFE_CONTROL.decodeReturned("getModulesPaginated", data),
  );
  if (owners === undefined || threshold === undefined || page === undefined) return undefined;
  if (threshold === 0n || threshold > owners.length) return undefined;
  const located = [...owners].map(async (address) => ({ address, ...(await inspect(provider, address, nesting - 1)) }));
  return { kind: "safe", owners: await Promise.all(located), threshold, modules: [...page.modules] };
}

/** Simulates a transfer of one wei from the deployer, or of nothing if there is no deployer with a balance yet. */
async function acceptsTransfers(provider: Provider, to: string, from: string | undefined): Promise<boolean> {
  const isFunded = from !== undefined && (await provider.getBalance(from)) > 0n;
  try {
    await provider.call(isFunded ? { from, to, value: 1n } : { to });
    return true;
  } catch (error) {
    if (isRevert(error)) return false;
    throw error;
  }
}

function isRevert(error: unknown): boolean {
  return isError(error, "CALL_EXCEPTION") || /revert|invalid opcode/i.test(String(error));
}

/** Returns undefined if the call reverts or its result cannot be decoded. Other errors, such as timeouts, are thrown. */
async function tryCall<Value>(provider: Provider, to: string, data: string, decode: (returned: string) => Value) {
  const returned = await provider.call({ to, data }).catch((error: unknown) => {
    if (isRevert(error)) return "0x";
    throw error;
  });
  try {
    return decode(returned);
  } catch {
    return undefined;
  }
}
