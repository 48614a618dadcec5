import { task } from "hardhat/config";
import { ZeroAddress } from "ethers";
import type { Holding } from "../../protocol/token/allocation";
import { taskCommand } from "../../runtime/hints";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { parseAmount, parseChainId, parseDuration, parseWhole } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { discardIfReverting } from "../transactions/discardIfReverting";
import { rehearse, submit } from "../transactions/submit";
import { APP_TASKS } from "../applications";
import type { SupplyPlanReader } from "./supplyPlan";
import { receiverOf } from "../receivers";
import { followedBy } from "../dryRun/dryRun";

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
const ALLOCATIONS_CONFLICT =
  "--allocations sets the whole supply on this chain. Omit --home, --cap, --holders and --banker.";

withCommonParams(
  task("qsc:create", "Creates a bridgeable token (QSC), or the counterpart of a token that is issued on another chain"),
)
  .addParam("name", "Name of the token")
  .addParam("symbol", "Symbol of the token: 1 to 11 characters from A-Z and 0-9, unique on this chain")
  .addOptionalParam("decimals", "Number of decimals", "18")
  .addOptionalParam("home", "Chain ID of the origin chain, where the token is issued (default: this chain)")
  .addOptionalParam(
    "cap",
    "Maximum amount that can ever be issued (default: the largest supply that vote counting supports)",
  )
  .addOptionalParam("holders", "Initial holders, as comma-separated address:amount pairs")
  .addOptionalParam("allocations", "YAML file with a fixed supply and its distribution")
  .addOptionalParam("admin", "Account that grants and revokes the other roles (default: the sender)")
  .addOptionalParam("adminDelay", "Delay before a change of admin takes effect, in seconds", "172800")
  .addOptionalParam("freezer", "Account that can freeze and unfreeze balances (default: nobody)")
  .addOptionalParam("pauser", "Account that can pause and unpause the token (default: the admin)")
  .addOptionalParam("banker", "Account that can issue tokens, on the origin chain only (default: the admin)")
  .addOptionalParam("linker", "Account that can link counterparts on other chains (default: the admin)")
  .setAction(async (args: CreateArgs, hre): Promise<{ readonly token: string }> => {
    const session = await openSession(hre, args);
    const { qscFactory } = await openDeployment(session);
    const sender = (await session.signer()).address;
    if (Buffer.byteLength(args.name) > MAX_NAME_BYTES) {
      throw new TaskError(
        `--name ${args.name} is ${Buffer.byteLength(args.name)} bytes long. The maximum is ${MAX_NAME_BYTES}.`,
      );
    }
    if (!/^[A-Z0-9]{1,11}$/.test(args.symbol)) {
      throw new TaskError(`Invalid --symbol ${args.symbol}. Use 1 to 11 characters from A-Z and 0-9.`);
    }
    const decimals = parseWhole("decimals", args.decimals);
    if (decimals > MAX_DECIMALS) throw new TaskError(`Invalid --decimals ${decimals}. The maximum is ${MAX_DECIMALS}.`);
    const homeChainId = args.home === undefined ? session.chainId : parseChainId("home", args.home);
    const atHome = homeChainId === session.chainId;
    if (!atHome && (args.cap !== undefined || args.holders !== undefined || args.banker !== undefined)) {
      throw new TaskError(`--cap, --holders and --banker apply only on the token's origin chain, ${homeChainId}.`);
    }
    if (args.allocations !== undefined && (!atHome || (args.cap ?? args.holders ?? args.banker) !== undefined)) {
      throw new TaskError(ALLOCATIONS_CONFLICT);
    }
    const distribution =
      args.allocations === undefined ? undefined : await readSupplyPlan(session, args.allocations, decimals);
    const { validUntil } = await qscFactory.certificateOf(sender);
    const now = await session.time();
    if (validUntil <= now) {
      throw new TaskError(
        `${sender} has no certificate to issue ` +
          `tokens${validUntil === 0n ? "" : ` (expired ${formatTime(validUntil)})`}. The multisig can certify it: ` +
          `${taskCommand("qsc:certify")} --network ${session.network} --issuer ${sender}`,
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
        adminDelay: parseDuration("admin-delay", args.adminDelay),
        freezer: await role("freezer", args.freezer, ZeroAddress),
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
      // Simulate first, to avoid paying for vesting wallets if the factory would revert.
      await rehearse(session, sender, creation());
      params.holdings = await followedBy([`Create ${args.symbol}`], () => distribution.declare(args.symbol));
    }
    const what = `Create ${args.symbol} ("${args.name}"), origin chain ${homeChainId}, admin ${admin}`;
    // Vesting times count from the declaration, so a token that is created much later needs a new one.
    await discardIfReverting(session, () => submit(session, what, creation()));
    const token = await qscFactory.tokenOf(args.symbol);
    session.say(`  ${args.symbol} is ${token}`);
    return { token };
  });

const readSupplyPlan: SupplyPlanReader = (session, file, decimals) => {
  const read = Object.values(APP_TASKS).find((app) => app.readSupplyPlan !== undefined)?.readSupplyPlan;
  if (read === undefined) throw new TaskError("No application in this project reads --allocations. Use --holders.");
  return read(session, file, decimals);
};

async function holdingsOf(session: Session, list: string | undefined, decimals: bigint): Promise<Holding[]> {
  if (list === undefined) return [];
  // A comma that no account follows is a part of an amount.
  const holdings = list.split(/,(?=[^,]*:)/).map(async (entry) => {
    const [account, amount, rest] = entry.trim().split(":");
    if (account === undefined || amount === undefined || rest !== undefined) {
      throw new TaskError(`Invalid entry "${entry}" in --holders. Expected address:amount.`);
    }
    const holder = await receiverOf(session, "holders", account, { payment: "token" });
    return { account: holder, amount: parseAmount("holders", amount, decimals) };
  });
  return Promise.all(holdings);
}
