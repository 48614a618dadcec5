import { isError, type Provider } from "ethers";
import { SAFE_CONTROL } from "../protocol/abi/safeControl";
import { COS_TOKEN } from "../protocol/abi/cosToken";
import { SENTINEL } from "../protocol/safe";
import { throwInvalid } from "./deploymentError";
import type { DeploymentParameters } from "./parameters";
import type { AccountRules } from "./parameters/accounts";
import { BSC_CHAIN_ID } from "./parameters/localChain";
import { VESTING_GROUPS } from "./parameters/token";

/** What the configured accounts are on the chain, for the deployer to review before anything is sent. */
export interface AccountReport {
  /** One line for each setting, such as `MULTISIG 0x…: a Safe that needs 3 of 5 owners: …`. */
  readonly descriptions: readonly string[];
  /** Findings that may be intentional but are risky. */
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
 */
type Need = "multisig" | "permanent" | "replaceable";

interface Setting {
  readonly key: string;
  readonly address: string;
  readonly need: Need;
}

/** The code of an EOA with an EIP-7702 delegation starts with these bytes. */
const DELEGATION_PREFIX = "0xef0100";
const MAX_LISTED_MODULES = 10;
/** How many levels of Safes that own other Safes are followed. The limit also ends cycles. */
const MAX_NESTING = 3;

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
 * @throws DeploymentError if an account is not what its setting needs.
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
  const descriptions: string[] = [];
  const cautions: string[] = [];
  for (const { key, address, need } of settings) {
    const isKnown = accounts.has(address);
    const account = await locate(address);
    for (const signer of keysOf(account)) rules.requireSecret(key, signer);
    const caution = judge({ key, address, need }, account, parameters);
    if (caution !== undefined && !isKnown) cautions.push(`${key} ${address} ${caution}`);
    descriptions.push(`${key} ${address}: ${describe(account)}`);
  }
  const administrators = {
    MULTISIG: await locate(parameters.multisig),
    GUARDIAN: await locate(parameters.guardian),
    SECURITY_COUNCIL: await locate(parameters.council),
  };
  return { descriptions, cautions: [...cautions, ...checkIndependence(administrators, parameters)] };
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

/** Lists the settings that name an account. Those with the strictest needs come first. */
function settingsOf({ multisig, council, guardian, token, registry, delegation, rollup }: DeploymentParameters) {
  const all = (need: Need, key: string, ...addresses: (string | undefined)[]): Setting[] =>
    addresses.flatMap((address) => (address === undefined ? [] : [{ key, address, need }]));
  return [
    ...all("multisig", "MULTISIG", multisig),
    ...all("multisig", "SECURITY_COUNCIL", council),
    ...VESTING_GROUPS.flatMap((group) => all("permanent", group.toUpperCase(), token?.vesting[group].beneficiary)),
    ...all("replaceable", "GUARDIAN", guardian),
    ...all("replaceable", "TREASURY", registry?.treasury),
    ...all("replaceable", "COMMUNITY", delegation?.community),
    ...all("replaceable", "SEQUENCER", rollup?.sequencer),
    ...all("replaceable", "POSTING_RECEIVER", rollup?.repaid),
    ...all("replaceable", "GENESIS_OPERATORS", ...(registry?.genesisOperators ?? [])),
  ];
}

/** Throws if the account cannot serve for the setting. Otherwise returns a caution about it, if there is one. */
function judge({ key, address, need }: Setting, account: Located, parameters: DeploymentParameters) {
  const reject = (advice: string): never =>
    throwInvalid(key, `On chain ${parameters.chainId}, ${address} is ${describe(account)}. ${advice}`);
  if (account.kind === "token") reject("It could never use what it receives. Enter an account that you control.");
  if (need === "multisig") {
    if (account.kind === "contract") reject("Enter the address of a Safe.");
    if (keysOf(account).some((signer) => isControlledBy(account, [signer]))) {
      if (parameters.allowEoaMultisig) return "is not a multisig, so one private key controls it.";
      reject(
        "One private key controls it. Create a Safe on this chain that needs at least two independent keys. On a " +
          "test network, you can set ALLOW_EOA_MULTISIG to true instead.",
      );
    }
  }
  if (account.kind === "unused") {
    if (need === "permanent" && parameters.chainId === BSC_CHAIN_ID) {
      reject("It can never be replaced, so first create its Safe on this chain, or send a transaction from it.");
    }
    return "has never been used on this chain. If it is a Safe, create it here first.";
  }
  if (account.kind === "contract") return "is a contract that is not a Safe. Check that it can send transactions.";
  if (account.kind === "safe" && account.modules.length > 0) {
    return `has modules, which can act without the owners' signatures: ${account.modules.join(", ")}.`;
  }
  return undefined;
}

/**
 * Checks the accounts that are meant to restrain each other. Throws if the keys of one suffice to control the other, and
 * returns a caution for each pair that shares a key.
 */
function checkIndependence(
  accounts: Readonly<Record<"MULTISIG" | "GUARDIAN" | "SECURITY_COUNCIL", Located>>,
  { allowEoaMultisig }: DeploymentParameters,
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
    if (key === "SECURITY_COUNCIL" && isCaptured && !allowEoaMultisig) {
      throwInvalid(key, `${problem} Use other owners.`);
    }
    // Identical accounts already have a caution of their own.
    return account === other ? [] : [`${key} ${problem}`];
  });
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
  const supply = await tryCall(provider, to, COS_TOKEN.encodeFunctionData("totalSupply"), (data) =>
    COS_TOKEN.decodeReturned("totalSupply", data),
  );
  return { kind: supply === undefined ? "contract" : "token" };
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

/** Returns undefined if the call reverts or its result cannot be decoded. Other errors, such as timeouts, are thrown. */
async function tryCall<Value>(provider: Provider, to: string, data: string, decode: (returned: string) => Value) {
  const returned = await provider.call({ to, data }).catch((error: unknown) => {
    if (isError(error, "CALL_EXCEPTION") || /revert|invalid opcode/i.test(String(error))) return "0x";
    throw error;
  });
  try {
    return decode(returned);
  } catch {
    return undefined;
  }
}
