import { ZeroAddress, concat, getCreate2Address, id, keccak256, toBeHex } from "ethers";
import { SAFE } from "../../../../../protocol/abi/safe";
import { SAFE_CONTRACTS, executionOf, safeTransaction } from "../../../../../protocol/safe";
import { isContract } from "../../../chain/chain";
import { UserFacingError } from "../../../ui/userFacingError";
import { nativeTokenOf, type Site } from "../../../chain/site";
import { requireGas, reviewSteps, transact, type ConnectedAccount } from "../../../chain/transact";
import { effectOf, stepsOf, type Change } from "./joint";
import { moduleOf, safeAt } from "./savings";
import { t } from "../../../ui/language";

/**
 * First salt nonce for creating savings Safes. It avoids the nonces of the official Safe app, which counts up from 0
 * for ordinary Safes.
 */
const SALT = BigInt(id("COS GameNet savings"));
/** Maximum number of savings accounts that one key can set up. */
const MAX_OWN = 8;
/**
 * Upper bound on the total gas of the setup transactions. They cannot be estimated in advance, because each depends on
 * the previous one.
 */
const SETUP_GAS = 1_000_000n;

const initializerOf = (key: string): string =>
  SAFE.encodeFunctionData("setup", [
    [key],
    1,
    ZeroAddress,
    "0x",
    SAFE_CONTRACTS.CompatibilityFallbackHandler,
    ZeroAddress,
    0,
    ZeroAddress,
  ]);

/**
 * Returns the CREATE2 addresses of the savings Safes that have `key` as their only initial owner, whether or not they
 * are deployed yet.
 * @throws UserFacingError `NO_SAFE` if the Safe contracts are not deployed on the home chain.
 */
export async function ownSafes(site: Site, key: string) {
  const { home } = site;
  if ((await Promise.all(Object.values(SAFE_CONTRACTS).map((each) => isContract(home, each)))).includes(false)) {
    const sentence = t("Savings are unavailable because Safe 1.4.1 is not deployed on {name}.", { name: home.name });
    throw new UserFacingError("NO_SAFE", sentence);
  }
  const factory = safeAt(site, SAFE_CONTRACTS.SafeProxyFactory);
  const code = await site.constant(factory, "proxyCreationCode");
  const codeHash = keccak256(concat([code, toBeHex(SAFE_CONTRACTS.SafeL2, 32)]));
  const safeOf = async (salt: bigint) => {
    const mixed = keccak256(concat([keccak256(initializerOf(key)), toBeHex(salt, 32)]));
    const safe = getCreate2Address(factory.address, mixed, codeHash);
    const exists = await isContract(home, safe);
    return { safe, salt, exists, isUsed: exists && (await safeAt(site, safe).read("nonce")) > 0n };
  };
  return Promise.all(Array.from({ length: MAX_OWN }, (_, count) => safeOf(SALT + BigInt(count))));
}

/**
 * Throws if any of the accounts is a contract. The web app supports only EOA signatures from the owners of a savings
 * Safe.
 */
export async function requireKeys({ home }: Site, accounts: readonly string[]): Promise<void> {
  for (const account of accounts) {
    if (await isContract(home, account)) {
      throw new UserFacingError(
        "NOT_A_KEY",
        t("{account} is a contract. Owners of a savings account must be regular accounts with a key.", { account }),
      );
    }
  }
}

/**
 * Sets up a savings account and returns its address. It deploys a Safe, then enables the savings module, adds the
 * recovery partners and applies the limits in a single transaction. After an interruption, calling it again continues
 * with the same Safe.
 */
export async function setUp(user: ConnectedAccount, change: Change): Promise<string> {
  const { site, address: key } = user;
  const { home } = site;
  await requireKeys(site, [key, ...(change.partners ?? [])]);
  const free = (await ownSafes(site, key)).find(({ isUsed }) => !isUsed);
  if (free === undefined) {
    throw new UserFacingError("TOO_MANY", t("This account has reached the maximum number of savings accounts."));
  }
  const { safe, salt, exists } = free;
  const blank = { safe, key, owners: [key], threshold: 1, delaySeconds: 0, idleSeconds: 0, holdings: [] };
  const steps = stepsOf(site, blank, change);
  const enabling = {
    to: safe,
    value: 0n,
    data: SAFE.encodeFunctionData("enableModule", [site.addressOf("SavingsModule")]),
  };
  const data = executionOf(safeTransaction([enabling, ...steps], 0n), [key], new Map());

  const label = t("Set up savings");
  const nativeToken = nativeTokenOf(home);
  const wei = SETUP_GAS * BigInt(await home.rpc("eth_gasPrice"));
  await requireGas(user, home, wei);
  const alone = !change.partners?.length && {
    warning: t(
      "Without a recovery partner, a thief with your key can take all funds immediately, and a lost key cannot be replaced.",
    ),
  };
  const reviewed = await reviewSteps(user, {
    title: label,
    effect: effectOf(steps),
    amount: null,
    gas: { wei, nativeToken },
    ...alone,
  });
  const step = { label, terms: { amount: null } };
  if (!exists) {
    const factory = safeAt(site, SAFE_CONTRACTS.SafeProxyFactory);
    const call = factory.call("createProxyWithNonce", [SAFE_CONTRACTS.SafeL2, initializerOf(key), salt]);
    await transact(reviewed, { ...step, call });
  }
  await transact(reviewed, { ...step, call: { chainId: home.chainId, to: safe, data } });
  // The first check-in enables alerts on all devices through the indexer. It is optional, and the savings page offers
  // it again if it fails.
  await transact(reviewed, { ...step, call: moduleOf(site).call("checkIn", [safe]) }).catch(() => undefined);
  return safe;
}
