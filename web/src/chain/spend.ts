import { ZeroAddress, concat, dataSlice, id, keccak256, toBeHex } from "ethers";
import type { DelegationAbi } from "../../../protocol/abi/delegation";
import type { Args } from "../../../protocol/contractAbi";
import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { Contract, getNativeBalance, isContract, simulate, timeOf, type Call } from "./chain";
import { UserFacingError } from "../ui/userFacingError";
import type { Entry } from "./journal";
import { asReverted } from "./reverted";
import { nativeTokenOf, type Token } from "./site";
import { amountText, exactText } from "../ui/text";
import type { Funder } from "./shortfall";
import {
  requireFunds,
  requireGas,
  reviewOf,
  reviewSteps,
  transact,
  type Action,
  type ConnectedAccount,
  type Terms,
} from "./transact";
import { signTyped, typedFields } from "./wallet";
import { t } from "../ui/language";

/** How long a permit is valid. It gives the user time to confirm the transaction that contains the permit. */
const PERMIT_SECONDS = 3_600n;
/**
 * An upper bound on the total gas of a token approval and the call that spends the tokens. That call cannot be
 * estimated before the allowance exists.
 */
const SPENDING_GAS = 1_200_000n;
/** A lower bound on the gas limit of an approval, or of a call with a permit. */
const MIN_SPENDING_GAS = 190_000n;
/** The EIP-712 domain versions to try for a permit, because most tokens do not expose their version. */
const VERSIONS = ["1", "2"];
const DOMAIN = "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)";
const PERMIT = { owner: "address", spender: "address", value: "uint256", nonce: "uint256", deadline: "uint256" };

type Permit = Args<DelegationAbi, "delegateWithPermit">[2];

/** A transaction in which the called contract transfers tokens from the sender. */
export interface Spending extends Omit<Action, "terms"> {
  /** The review also shows the amount that is spent. */
  readonly terms?: Terms;
  readonly token: Token;
  readonly amount: bigint;
  /** Returns the same call with an ERC-2612 permit. Set it only if the contract accepts permits. */
  readonly withPermit?: (permit: Permit) => Call;
}

const erc20 = ({ chain, address }: Token) => new Contract(chain, address, COS_TOKEN);

export function balanceOf(token: Token, account: string): Promise<bigint> {
  return token.address === ZeroAddress
    ? getNativeBalance(token.chain, account)
    : erc20(token).read("balanceOf", [account]);
}

/**
 * Checks the sender's balances and simulates a call that spends tokens, ignoring a revert that may be due to a missing
 * allowance.
 * @param fund Covers a balance that is too low. Omit it for a preview, which must not prompt the user.
 * @throws UserFacingError if a balance is too low or the call would revert for another reason.
 */
export async function checkSpending(from: string, spending: Spending, fund?: Funder): Promise<void> {
  const { token, amount, call, verb } = spending;
  const { chain } = token;
  const { value: feeWei = 0n } = call;
  await requireFunds({ token, amount, held: await balanceOf(token, from), feeWei, verb }, fund);
  const held = await getNativeBalance(chain, from);
  await requireFunds({ token: nativeTokenOf(chain), amount: feeWei, held, isForFees: true, verb }, fund);
  await simulate(chain, call, from).catch((error: unknown) => {
    // Older tokens report a missing allowance with a revert string instead of a custom error.
    const { code } = asReverted(error);
    if (code !== "ERC20InsufficientAllowance" && code !== "Error" && code !== "REVERTED") throw error;
  });
}

/**
 * Sends a transaction that spends tokens, after a single review by the user. If the allowance is insufficient, it first
 * grants exactly the required amount, using a permit if possible and an approval otherwise.
 */
export async function spend(user: ConnectedAccount, given: Spending): Promise<Entry> {
  const { token, amount, call, withPermit } = given;
  const spending = { ...given, terms: { ...given.terms, pays: { ...token, amount } } };
  await checkSpending(user.address, spending, user.fund);
  const needsNone = token.address === ZeroAddress || token.address === call.to;
  if (needsNone || (await erc20(token).read("allowance", [user.address, call.to])) >= amount) {
    return transact(user, spending);
  }

  const price = BigInt(await token.chain.rpc("eth_gasPrice"));
  // Check for gas now, so that the user does not sign a permit that cannot be used.
  await requireGas(user, token.chain, (call.value ?? 0n) + MIN_SPENDING_GAS * price, given.verb);
  const reviewed = await reviewSteps(user, reviewOf(spending, token.chain, SPENDING_GAS * price));
  const permit = withPermit && (await signPermit(user, token, call.to, amount));
  if (permit && withPermit) return transact(reviewed, { ...spending, call: withPermit(permit) });
  const approval = erc20(token).call("approve", [call.to, amount]);
  await transact(reviewed, {
    label: t("Approve {amount}", { amount: amountText(amount, token) }),
    call: approval,
    terms: { amount: exactText(amount, token) },
  }).catch((error: UserFacingError) => {
    if (error.code !== "PROPOSED") throw error;
    throw new UserFacingError(
      "PROPOSED",
      t("Your account’s owners must sign the approval first. Try again once they have."),
    );
  });
  return transact(reviewed, spending);
}

/**
 * Asks the user to sign an ERC-2612 permit. Throws `DECLINED` if the user declines. On any other failure it returns
 * undefined, so that the caller can fall back to an approval.
 */
async function signPermit(
  user: ConnectedAccount,
  token: Token,
  spender: string,
  value: bigint,
): Promise<Permit | undefined> {
  const contract = erc20(token);
  const owner = user.address;
  const { chain } = token;
  try {
    const [name, separator, nonce, now, hasNoKey] = await Promise.all([
      contract.read("name"),
      contract.read("DOMAIN_SEPARATOR"),
      contract.read("nonces", [owner]),
      timeOf(chain),
      isContract(chain, owner),
    ]);
    const place = [toBeHex(chain.chainId, 32), toBeHex(token.address, 32)];
    const version = VERSIONS.find(
      (each) => keccak256(concat([id(DOMAIN), id(name), id(each), ...place])) === separator,
    );
    if (version === undefined || hasNoKey) return undefined;
    const deadline = now + PERMIT_SECONDS;
    const signature = await signTyped(user, chain, {
      domain: { name, version, verifyingContract: token.address },
      types: { Permit: typedFields(PERMIT) },
      message: { owner, spender, value, nonce, deadline },
    });
    const v = Number(dataSlice(signature, 64));
    const r = dataSlice(signature, 0, 32);
    const s = dataSlice(signature, 32, 64);
    // Simulate the permit, because some tokens have a domain and nonces but a nonstandard `permit` function.
    await contract.read("permit", [owner, spender, value, deadline, v, r, s]);
    return { deadline, v, r, s };
  } catch (error) {
    if (error instanceof UserFacingError && error.code === "DECLINED") throw error;
    return undefined;
  }
}
