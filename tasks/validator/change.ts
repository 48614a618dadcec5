import { task } from "hardhat/config";
import { operatorView } from "../../relayer/cassini/operatorStatus";
import { openSession } from "../session";
import { parseUrl } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { publicUrlProblem } from "../../runtime/secretUrl";
import { openRegistry } from "./registry";
import { oneLine } from "../../sdk/printable";

interface ChangeArgs extends CommonArgs {
  readonly publicUrl: string;
}

withCommonParams(task("validator:change", "Changes your validator's public URL"))
  .addParam("publicUrl", "Public URL at which the validator's relayer serves its attestations")
  .setAction(async (args: ChangeArgs, hre): Promise<{ readonly publicUrl: string }> => {
    const session = await openSession(hre, args);
    const { registry, address } = await openRegistry(session);
    const publicUrl = parseUrl("public-url", args.publicUrl, publicUrlProblem);
    const { address: operator } = await session.signer();
    const registered = async (): Promise<string> => operatorView(await registry.operatorOf(operator)).publicUrl;
    const data = registry.interface.encodeFunctionData("setPublicUrl", [publicUrl]);
    await submit(session, `Change the public URL from ${oneLine(await registered())} to ${publicUrl}`, {
      to: address,
      data,
    });
    return { publicUrl: await registered() };
  });
