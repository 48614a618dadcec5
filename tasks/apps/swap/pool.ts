import { ZeroAddress } from "ethers";
import { task } from "hardhat/config";
import { SWAP_ROUTER } from "../../../protocol/abi/swapRouter";
import { minAmountOut } from "../../../sdk/chain/swapRouter";
import { openCurrency } from "../../currency";
import { openSession } from "../../session";
import { TaskError } from "../../taskError";
import { withCommonParams, type CommonArgs } from "../../taskParams";
import { requireFunds, submit } from "../../transactions/submit";
import { setFirstPrice } from "./firstPrice";
import { SLIPPAGE_HELP, openRouter, parseSlippage, withRemedy } from "./openRouter";
import { discardIfReverting } from "../../transactions/discardIfReverting";
import { followedBy } from "../../dryRun/dryRun";

type PoolArgs = CommonArgs & Readonly<Record<"token" | "amount" | "cos" | "slippage", string>>;

withCommonParams(
  task("swap:pool", "Adds liquidity to the pool that pairs a token with COS. The first deposit sets the price"),
)
  .addParam("token", "BNB, or a token's symbol or address")
  .addParam("amount", "Amount of that token")
  .addParam("cos", "Amount of COS")
  .addOptionalParam("slippage", SLIPPAGE_HELP, "0.5")
  .setAction(async (args: PoolArgs, hre): Promise<void> => {
    const session = await openSession(hre, args);
    const exchange = await openRouter(session);
    const { router, allow, deadline } = exchange;
    const cos = await openCurrency(session, "COS");
    const token = await openCurrency(session, args.token);
    const slippage = parseSlippage(args.slippage);
    if (token.address === cos.address) {
      throw new TaskError("--token cannot be COS. Set it to the token that is paired with COS in the pool.");
    }
    const inCos = cos.parse("cos", args.cos);
    const amount = token.parse("amount", args.amount);
    if (inCos === 0n || amount === 0n) throw new TaskError("--amount and --cos must both be above 0.");
    const isNative = token.address === ZeroAddress;
    // The call is encoded only after the steps that prepare the pool, so check the value of BNB on its own.
    if (isNative) await requireFunds(session, [{ to: router.address, data: "0x", value: amount }]);
    const setPrice = () =>
      setFirstPrice({ ...exchange, session, slippage }, { currency: token, amount }, { currency: cos, amount: inCos });
    const later = ["Finish correcting the pool's price", "Approve the router if necessary, and add the deposit"];
    await followedBy(later, () => discardIfReverting(session, setPrice)).catch(withRemedy);
    await allow(cos, inCos);
    await allow(token, amount);
    const rest = [
      minAmountOut(inCos, slippage),
      minAmountOut(amount, slippage),
      (await session.signer()).address,
      await deadline(),
    ] as const;
    const data = isNative
      ? SWAP_ROUTER.encodeFunctionData("addLiquidityETH", [cos.address, inCos, ...rest])
      : SWAP_ROUTER.encodeFunctionData("addLiquidity", [cos.address, token.address, inCos, amount, ...rest]);
    const what =
      `Add ${token.show(amount)} and ${cos.show(inCos)} to their pool, for liquidity tokens that you can redeem in ` +
      "the exchange's own app";
    const call = { to: router.address, data, value: isNative ? amount : 0n };
    await discardIfReverting(session, () => submit(session, what, call)).catch(withRemedy);
  });
