import { task } from "hardhat/config";
import { ZeroAddress } from "ethers";
import type { Holding } from "../../protocol/token/declaredHoldings";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { parseChainId, parseWhole, parseAmount } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { rehearse, submit } from "../transactions/submit";
import { declareDistribution, readDistribution } from "./distribution";

interface CreateArgs extends CommonArgs {
  readonly name: string;
  readonly symbol: string;
  readonly decimals: string;
  readonly home?: string;
  readonly cap?: string;
  readonly holders?: string;
  readonly allocations?: string;
  readonly admin?: string;
  readonly adminDelay: string;
  readonly freezer?: string;
  readonly pauser?: string;
  readonly banker?: string;
  readonly linker?: string;
}

const MAX_NAME_BYTES = 31;
const MAX_DECIMALS = 36n;

withCommonParams(task("qsc:create", "Creates a token, or the counterpart of one whose home is another chain"))
  .addParam("name", "Its name")
  .addParam("symbol", "Its symbol: 1 to 11 of A-Z and 0-9, not yet taken here")
  .addOptionalParam("decimals", "For display", "18")
  .addOptionalParam("home", "Chain id of its home; default: this chain")
  .addOptionalParam("cap", "Most that is ever issued; default: as much as votes can count")
  .addOptionalParam("holders", "Initial holders, as address:amount, separated by commas")
  .addOptionalParam("allocations", "File with a fixed supply and its distribution, such as examples/tokens/chaos.yaml")
  .addOptionalParam("admin", "Grants and revokes the other roles; default: the sender")
  .addOptionalParam("adminDelay", "Seconds that a change of the admin waits", "172800")
  .addOptionalParam("freezer", "Freezes and unfreezes; default: the admin")
  .addOptionalParam("pauser", "Pauses and unpauses; default: the admin")
  .addOptionalParam("banker", "Issues; default: the admin, and nobody away from home")
  .addOptionalParam("linker", "Links counterparts; default: the admin")
  .setAction(async (args: CreateArgs, hre): Promise<{ readonly token: string }> => {
    const session = await openSession(hre, args);
    const { qscFactory } = await openDeployment(session);
    const sender = (await session.signer()).address;
    if (Buffer.byteLength(args.name) > MAX_NAME_BYTES) {
      throw new TaskError(
        `--name ${args.name}: has ${Buffer.byteLength(args.name)} bytes, at most ${MAX_NAME_BYTES} fit`,
      );
    }
    if (!/^[A-Z0-9]{1,11}$/.test(args.symbol)) {
      throw new TaskError(`--symbol ${args.symbol}: use 1 to 11 of A-Z and 0-9`);
    }
    const decimals = parseWhole("decimals", args.decimals);
    if (decimals > MAX_DECIMALS) throw new TaskError(`--decimals ${decimals}: at most ${MAX_DECIMALS}`);
    const homeChainId = args.home === undefined ? session.chainId : parseChainId("home", args.home);
    const atHome = homeChainId === session.chainId;
    if (!atHome && (args.cap !== undefined || args.holders !== undefined || args.banker !== undefined)) {
      throw new TaskError(`--cap, --holders and --banker belong to the token's home, chain ${homeChainId}`);
    }
    if (args.allocations !== undefined && (!atHome || (args.cap ?? args.holders ?? args.banker) !== undefined)) {
      throw new TaskError(
        "--allocations fixes the whole supply, here: leave out --home, --cap, --holders and --banker",
      );
    }
    const distribution =
      args.allocations === undefined ? undefined : await readDistribution(session, args.allocations, decimals);
    const { validUntil } = await qscFactory.certificateOf(sender);
    const now = await session.time();
    if (validUntil <= now) {
      throw new TaskError(
        `${sender} has no certificate${validUntil === 0n ? "" : ` since ${formatTime(validUntil)}`}: the multisig can ` +
          `certify it: npx hardhat qsc:certify --network ${session.network} --issuer ${sender}`,
      );
    }

    const role = async (key: string, value: string | undefined, fallback: string): Promise<string> =>
      value === undefined ? fallback : session.account(key, value);
    const admin = await role("admin", args.admin, sender);
    const params = {
      name: args.name,
      symbol: args.symbol,
      decimals,
      homeChainId,
      cap: args.cap === undefined ? (distribution?.supply ?? 0n) : parseAmount("cap", args.cap, decimals),
      roles: {
        admin,
        adminDelay: parseWhole("admin-delay", args.adminDelay),
        freezer: await role("freezer", args.freezer, admin),
        pauser: await role("pauser", args.pauser, admin),
        banker: atHome && distribution === undefined ? await role("banker", args.banker, admin) : ZeroAddress,
        linker: await role("linker", args.linker, admin),
      },
      holdings: await holdingsOf(session, args.holders, decimals),
    };
    const { bytecode } = await session.artifacts("QSC");
    const to = await qscFactory.getAddress();
    const creation = () => ({ to, data: qscFactory.interface.encodeFunctionData("createQSC", [params, bytecode]) });
    if (distribution !== undefined) {
      // No wallets are paid for if the factory would refuse the token.
      await rehearse(session, sender, creation());
      params.holdings = await declareDistribution(session, params, distribution);
    }
    const what = `Create ${args.symbol} ("${args.name}"), home chain ${homeChainId}, admin ${admin}`;
    await submit(session, what, creation());
    const token = await qscFactory.tokenOf(args.symbol);
    session.say(`  ${args.symbol} is ${token}`);
    return { token };
  });

async function holdingsOf(session: Session, list: string | undefined, decimals: bigint): Promise<Holding[]> {
  if (list === undefined) return [];
  const holdings = list.split(",").map(async (entry) => {
    const [account, amount, rest] = entry.trim().split(":");
    if (account === undefined || amount === undefined || rest !== undefined) {
      throw new TaskError(`--holders "${entry}": not of the form address:amount`);
    }
    return { account: await session.account("holders", account), amount: parseAmount("holders", amount, decimals) };
  });
  return Promise.all(holdings);
}
