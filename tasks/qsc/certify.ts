import { id as hashOf } from "ethers";
import { task } from "hardhat/config";
import { DAY } from "../../protocol/durations";
import { formatTime } from "../explain";
import { actForRole, withRoleParams, type RoleArgs, type RoleOutcome } from "../role/act";
import { openDeployment } from "../openDeployment";
import { openSession } from "../session";
import { parseDuration } from "../parseValues";

interface CertifyArgs extends RoleArgs {
  readonly issuer: string;
  readonly days: string;
  readonly subject: string;
}

withRoleParams(task("qsc:certify", "Certifies an account as an issuer, which allows it to create tokens"))
  .addParam("issuer", "Account to certify")
  .addOptionalParam("days", "How long the certificate is valid, in days from now", "365")
  .addOptionalParam("subject", "Text that identifies the issuer off chain. Only its hash is stored", "")
  .setAction(async (args: CertifyArgs, hre): Promise<RoleOutcome> => {
    const session = await openSession(hre, args);
    const issuer = await session.account("issuer", args.issuer);
    const days = parseDuration("days", args.days, "days");
    const { qscFactory, deploymentFile } = await openDeployment(session);
    const now = await session.time();
    const until = now + days * DAY;
    const data = qscFactory.interface.encodeFunctionData("certify", [issuer, until, hashOf(args.subject)]);
    const what = `Certify ${issuer} as an issuer until ${formatTime(until)}`;
    return actForRole({ session, args, deploymentFile }, what, { to: await qscFactory.getAddress(), data });
  });
