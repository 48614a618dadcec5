import { task } from "hardhat/config";
import { EXCHANGE_GAS } from "../../protocol/crosschain/bridgeTransfer";
import { messageIdSeq } from "../../protocol/crosschain/message";
import { taskCommand } from "../../runtime/hints";
import { unitOf } from "../currency";
import { permitPayment } from "../transactions/allowance";
import { TaskError } from "../taskError";
import { withExplainedErrors, openSession } from "../session";
import { parseChainId, parseDuration, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { parseDeadline, requireArrived } from "../transactions/delivery";
import { submit, type Call } from "../transactions/submit";
import { requireArrival } from "./arrival";
import { openBridge } from "./openBridge";
import { requireRemoteReceiver } from "../receivers";
import { formatNative } from "../formatNative";

interface TransferArgs extends CommonArgs {
  readonly token: string;
  readonly chain: string;
  readonly to: string;
  readonly amount: string;
  readonly deadline?: string;
  readonly gas: string;
  readonly target?: string;
  readonly unchecked?: boolean;
  readonly wait: string;
}

export interface TransferSent {
  readonly id: string;
  readonly seq: bigint;
  /** Message fee in wei, excluding gas. */
  readonly fee: bigint;
  readonly transaction: string;
}

withCommonParams(
  task("qsc:exchange", "Bridges tokens to another chain: burns or locks them here, and mints or unlocks them there"),
)
  .addParam("token", "Address or symbol of the token")
  .addParam("chain", "Chain ID of the target chain")
  .addParam("to", "Account that receives the tokens on the target chain")
  .addParam("amount", "Amount of tokens, such as 12.5")
  .addOptionalParam(
    "deadline",
    "Time after which the transfer fails and can be reclaimed: Unix seconds, or +seconds from now",
  )
  .addOptionalParam(
    "gas",
    "Minimum gas limit on the target chain. It is raised automatically if more is needed",
    `${EXCHANGE_GAS}`,
  )
  .addOptionalParam(
    "target",
    "Target chain on which to simulate the transfer first: a configured network's name, or an RPC URL",
  )
  .addFlag("unchecked", "Send without simulating the transfer on the target chain")
  .addOptionalParam("wait", "Seconds to wait for the transfer to be acknowledged on this chain", "0")
  .setAction(async (args: TransferArgs, hre): Promise<TransferSent> => {
    const session = await openSession(hre, args);
    const chainId = parseChainId("chain", args.chain);
    const recipient = await session.account("to", args.to);
    const wait = parseDuration("wait", args.wait);
    const gas = parseWhole("gas", args.gas);
    if (gas < EXCHANGE_GAS) {
      throw new TaskError(`--gas ${gas} is too low. A bridge transfer needs at least ${EXCHANGE_GAS} gas.`);
    }
    const { token, bridge } = await openBridge(session, args.token, chainId);
    const counterpart = await bridge.counterpart(chainId);
    await requireRemoteReceiver(session, recipient, { chainId, counterpart, payment: "token" });
    const unit = await unitOf(token);
    const amount = unit.parse("amount", args.amount);
    const sender = (await session.signer()).address;
    const spendable = await bridge.spendable(sender);
    if (amount > spendable) {
      throw new TaskError(
        `Insufficient balance: ${sender} can spend ${unit.show(spendable)}, but --amount is ${unit.show(amount)}.`,
      );
    }
    const arrival = { chainId, sender, receiver: recipient, amount, gasLimit: gas, unit, target: args.target };
    const gasLimit = args.unchecked === true ? gas : await requireArrival(session, bridge, arrival);
    const price = await withExplainedErrors(session, () => bridge.price(chainId, gasLimit));
    const transfer = { receiver: recipient, amount, deadline: await parseDeadline(session, args.deadline), ...price };
    let call: Call = bridge.transfer(chainId, transfer);
    if (bridge.isLockbox) {
      const payment = { token: bridge.token, amount, show: unit.show, payee: bridge.address, name: "the lockbox" };
      call = await permitPayment(session, payment, call, (permit) => bridge.transfer(chainId, transfer, permit).data);
    }
    if (gasLimit > EXCHANGE_GAS) session.say(`the fee pays for ${gasLimit} gas on chain ${chainId}`);
    const what = `Move ${unit.show(amount)} to ${recipient} on chain ${chainId}, for a fee of ${formatNative(session.chainId, price.fee)}`;
    const receipt = await submit(session, what, call);
    const id = bridge.transferId(receipt);
    session.say(`  message ${id}, sequence ${messageIdSeq(id)}`);
    session.say(`  follow it: ${taskCommand("qcp:status")} --network ${session.network} --id ${id}`);
    const reclaim = `${taskCommand("qcp:reclaim")} --network ${session.network} --token ${args.token} --id ${id}`;
    if (wait > 0n) await requireArrived(session, reclaim, id, Number(wait));
    return { id, seq: messageIdSeq(id), fee: price.fee, transaction: receipt.hash };
  });
