import { task } from "hardhat/config";
import { operatorView } from "../../relayer/cassini/operatorStatus";
import { TaskError } from "../taskError";
import { openSession } from "../session";
import { parseUrl } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submitAll, type PlannedCall } from "../transactions/submit";
import { openRegistry } from "./registry";

interface ChangeArgs extends CommonArgs {
  readonly publicUrl?: string;
  readonly payout?: string;
}

withCommonParams(task("validator:change", "Changes your validator's public URL or payout account"))
  .addOptionalParam("publicUrl", "Public URL at which the validator's relayer serves its attestations")
  .addOptionalParam("payout", "Payout address to publish in the registry. It is informational and receives no payments")
  .setAction(async (args: ChangeArgs, hre): Promise<{ readonly publicUrl: string; readonly payout: string }> => {
    const session = await openSession(hre, args);
    const { registry, address } = await openRegistry(session);
    if (args.publicUrl === undefined && args.payout === undefined) {
      throw new TaskError("There is nothing to change. Pass --public-url, --payout, or both.");
    }
    const publicUrl = args.publicUrl === undefined ? undefined : parseUrl("public-url", args.publicUrl);
    const payout = args.payout === undefined ? undefined : await session.account("payout", args.payout);
    const { address: operator } = await session.signer();
    const before = await registry.operatorOf(operator);
    const calls: PlannedCall[] = [];
    if (publicUrl !== undefined) {
      const data = registry.interface.encodeFunctionData("setPublicUrl", [publicUrl]);
      calls.push({
        what: `Change the public URL from ${operatorView(before).publicUrl} to ${publicUrl}`,
        call: { to: address, data },
      });
    }
    if (payout !== undefined) {
      const data = registry.interface.encodeFunctionData("setPayout", [payout]);
      calls.push({ what: `Change the payout account from ${before.payout} to ${payout}`, call: { to: address, data } });
    }
    await submitAll(session, calls);
    session.say("  the change will be included in the next epoch");
    const after = await registry.operatorOf(operator);
    return { publicUrl: operatorView(after).publicUrl, payout: after.payout };
  });
