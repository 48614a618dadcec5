import { ZeroAddress } from "ethers";
import { connect } from "../../deploy/contracts";
import type { Permit } from "../../sdk/chain/preparedCall";
import { showCOS } from "../currency";
import { contractError, formatRevert } from "../explain";
import { signPermit } from "./permit";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import { rehearse, requireFunds, submit, submitFirst, type Call } from "./submit";
import { assumeAllowance } from "./assumedAllowance";
import { currentDryRun } from "../dryRun/dryRun";

/** A payment, in BNB or an ERC-20 token, that a contract collects from the sender. */
export interface Payment {
  /** The token's address, or the zero address for BNB, which needs no allowance. */
  readonly token: string;
  readonly amount: bigint;
  readonly show: (amount: bigint) => string;
  /** Address of the contract that collects the payment. `name` describes it in messages, such as "the market". */
  readonly payee: string;
  readonly name: string;
}

/**
 * Names of the errors that this project's contracts raise for a missing approval. Third-party tokens may use other
 * errors.
 */
const APPROVAL = /^(ERC20InsufficientAllowance|ERC1155MissingApprovalForAll)$/;

/**
 * Approves a contract to take a payment, unless the allowance already covers it.
 * @param call The call that takes the payment. It is simulated first.
 */
export async function allowPayment(session: Session, payment: Payment, call?: Call): Promise<void> {
  if (await lacksAllowance(session, payment, call)) await approve(session, payment);
}

/**
 * Returns the call to send for a payment. If the allowance is too low, the returned call includes an EIP-2612 permit.
 * If no permit can be signed, this sends an approval transaction and returns the original call.
 * @param withPermit Encodes the variant of `call` that takes a permit.
 */
export async function permitPayment(
  session: Session,
  payment: Payment,
  call: Call,
  withPermit: (permit: Permit) => string,
): Promise<Call> {
  if (!(await lacksAllowance(session, payment, call))) return call;
  await session.requireServed(call);
  const permit = await signPermit(session, payment.token, payment.payee, payment.amount);
  if (permit !== undefined) return { ...call, data: withPermit(permit) };
  await approve(session, payment);
  return call;
}

/** Returns true if the payment needs a higher allowance. Throws if it would fail even with one. */
async function lacksAllowance(
  session: Session,
  { token, amount, show, payee }: Payment,
  call?: Call,
): Promise<boolean> {
  if (token === ZeroAddress || amount === 0n) return false;
  const erc20 = await connect("QSC", token, session.provider, session.artifacts);
  const { address } = await session.signer();
  const balance = await erc20.balanceOf(address);
  if (balance < amount) {
    throw new TaskError(`Insufficient balance: ${address} has ${show(balance)}, but needs ${show(amount)}.`);
  }
  if ((await erc20.allowance(address, payee)) >= amount) return false;
  if (call !== undefined) await requireApprovalAlone(session, call);
  return true;
}

async function approve(session: Session, { token, amount, show, payee, name }: Payment): Promise<void> {
  const erc20 = await connect("QSC", token, session.provider, session.artifacts);
  const data = erc20.interface.encodeFunctionData("approve", [payee, amount]);
  await submitFirst(session, `Approve ${name} to spend ${show(amount)}`, { to: token, data, isRepeatable: true });
  const dryRun = currentDryRun();
  if (dryRun !== undefined) await assumeAllowance(session, dryRun, { token, payee, amount });
}

/** Throws if the call would fail even after an approval, so that no gas is wasted on approving. */
export async function requireApprovalAlone(session: Session, call: Call): Promise<void> {
  const { address } = await session.signer();
  await requireFunds(session, [call]);
  try {
    await rehearse(session, address, call);
  } catch (error) {
    const reason = await contractError(error, session.artifacts);
    if (reason !== undefined && !APPROVAL.test(reason.name)) throw new TaskError(formatRevert(reason), error);
  }
}

/** Submits a call that takes COS, after an approval if it needs one. */
export async function submitPaid(session: Session, what: string, call: Call, cos: string, amount: bigint) {
  await allowPayment(session, { token: cos, amount, show: showCOS, payee: call.to, name: "the contract" }, call);
  return submit(session, `${what}, for ${showCOS(amount)}`, call);
}
