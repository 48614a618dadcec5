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
import { requireFunds, reviewSteps, transact, type Action, type ConnectedAccount } from "./transact";
import { signTyped, typedFields } from "./wallet";
import { t } from "../ui/language";

/** Time for a person to confirm the transaction that carries the permit. */
const PERMIT_SECONDS = 3_600n;
/** More gas than an approval and a spending take together. Without an allowance they cannot be estimated. */
const SPENDING_GAS = 1_200_000n;
/** Versions of the domain that tokens use; most do not tell theirs. */
const VERSIONS = ["1", "2"];
const DOMAIN = "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)";
const PERMIT = { owner: "address", spender: "address", value: "uint256", nonce: "uint256", deadline: "uint256" };

type Permit = Args<DelegationAbi, "delegateWithPermit">[2];

/** A transaction in which the called contract takes tokens. */
export interface Spending extends Action {
  readonly token: Token;
  readonly amount: bigint;
  /** Returns the same call with an ERC-2612 permit, if the contract has one. */
  readonly withPermit?: (permit: Permit) => Call;
}

const erc20 = ({ chain, address }: Token) => new Contract(chain, address, COS_TOKEN);

export function balanceOf(token: Token, account: string): Promise<bigint> {
  return token.address === ZeroAddress
    ? getNativeBalance(token.chain, account)
    : erc20(token).read("balanceOf", [account]);
}

/** Simulates a spending as far as it gets without an allowance. Throws UserFacingError. */
export async function checkSpending(from: string, { token, amount, call }: Spending): Promise<void> {
  const { chain } = token;
  const [held, nativeHeld] = await Promise.all([balanceOf(token, from), getNativeBalance(chain, from)]);
  requireFunds(held, amount, token, chain.name);
  requireFunds(nativeHeld, call.value ?? 0n, nativeTokenOf(chain), chain.name, t("for the fee"));
  await simulate(chain, call, from).catch((error: unknown) => {
    // Older tokens report a missing allowance in a text.
    const { code } = asReverted(error);
    if (code !== "ERC20InsufficientAllowance" && code !== "Error" && code !== "REVERTED") throw error;
  });
}

/**
 * Sends a spending after one review, with an allowance of exactly its amount if it needs one: by a permit, else by an
 * approval.
 */
export async function spend(user: ConnectedAccount, given: Spending): Promise<Entry> {
  const { token, amount, label, call, withPermit } = given;
  const spending = { ...given, terms: { leaves: exactText(amount, token), ...given.terms } };
  await checkSpending(user.address, spending);
  const needsNone = token.address === ZeroAddress || token.address === call.to;
  if (needsNone || (await erc20(token).read("allowance", [user.address, call.to])) >= amount)
    return transact(user, spending);

  const wei = SPENDING_GAS * BigInt(await token.chain.rpc("eth_gasPrice"));
  const reviewed = await reviewSteps(user, {
    title: label,
    ...spending.terms,
    gas: { wei, nativeToken: nativeTokenOf(token.chain) },
  });
  const permit = withPermit && (await signPermit(user, token, call.to, amount));
  if (permit && withPermit) return transact(reviewed, { ...spending, call: withPermit(permit) });
  const approval = erc20(token).call("approve", [call.to, amount]);
  await transact(reviewed, {
    label: t("Approve {amount}", { amount: amountText(amount, token) }),
    call: approval,
  }).catch((error: UserFacingError) => {
    if (error.code !== "PROPOSED") throw error;
    throw new UserFacingError(
      "PROPOSED",
      t("Your account’s owners must sign the approval first. Try again once they have."),
    );
  });
  return transact(reviewed, spending);
}

/** Asks for a permit; undefined if that fails in any way but a refusal, since an approval does the same. */
async function signPermit(
  user: ConnectedAccount,
  token: Token,
  spender: string,
  value: bigint,
): Promise<Permit | undefined> {
  const [contract, owner, { chain }] = [erc20(token), user.address, token];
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
    // Some hardware wallets count v from 0.
    const v = 27 + (Number(dataSlice(signature, 64)) % 27);
    const [r, s] = [dataSlice(signature, 0, 32), dataSlice(signature, 32, 64)];
    // Some tokens have a domain and nonces, but a permit of another form.
    await contract.read("permit", [owner, spender, value, deadline, v, r, s]);
    return { deadline, v, r, s };
  } catch (error) {
    if (error instanceof UserFacingError && error.code === "DECLINED") throw error;
    return undefined;
  }
}
