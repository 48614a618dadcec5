import { keccak256, type TransactionReceipt } from "ethers";
import { task } from "hardhat/config";
import type { ContractTypes } from "../../deploy/contracts";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { planLockbox, type LockboxPlan, type LockboxTerms } from "../../deploy/deploymentFile/lockboxes";
import { buildOrigin } from "../../deploy/deploymentFile/origin";
import { serializeArgs, type DeploymentFile, type LockboxDeployment } from "../../deploy/deploymentFile/deploymentFile";
import { taskCommand } from "../../runtime/hints";
import { symbolOf, unitOf } from "../currency";
import { loadDeploymentFile, openDeployment, openToken } from "../openDeployment";
import { networkOf } from "../otherChain";
import { parseAccount, parseChainId, parseDuration } from "../parseValues";
import { GUARDIAN_ROLE } from "../../deploy/roles/roles";
import { TaskError } from "../taskError";
import { withExplainedErrors, openBuildSession, type Session } from "../session";
import { submit } from "../transactions/submit";
import { withCommonParams, type BuildArgs } from "../taskParams";
import { lostEndpoint } from "../../sdk/chain/rpcErrors";
import { findCounterpart, requireCounterpart } from "./counterpart";
import { formatInboundLimit, parseInbound, withInboundParams, type InboundArgs } from "./inbound";
import { simulateRoundTrip } from "./roundTrip";
import { compilationsOf } from "../artifacts";
import { lockingDeployment, saveDeploymentFile } from "../fileChanges";

interface LockboxArgs extends BuildArgs, InboundArgs {
  readonly token: string;
  readonly chain: string;
  readonly counterpart?: string;
  readonly admin?: string;
  readonly adminDelay: string;
  readonly pauser?: string;
  readonly linker?: string;
  readonly target?: string;
  readonly unchecked?: boolean;
  readonly holder?: string;
  readonly untried?: boolean;
}

withInboundParams(
  withCommonParams(
    task("qsc:lockbox", "Creates a lockbox, which makes an existing ERC-20 token bridgeable to another chain"),
  ),
)
  .addParam("token", "Address of the token, or COS")
  .addParam("chain", "Chain ID of the counterpart's chain")
  .addOptionalParam(
    "counterpart",
    "Address of the counterpart, created on the other chain with qsc:create --home (default: your token there with " +
      "the same symbol)",
  )
  .addOptionalParam(
    "admin",
    "Account that grants and revokes the other roles (default: the AccessManager, with ADMIN's delay)",
  )
  .addOptionalParam("adminDelay", "Delay before a change of admin or a higher limit takes effect, in seconds", "172800")
  .addOptionalParam("pauser", "Account that can pause and unpause the lockbox (default: the deployment's guardian)")
  .addOptionalParam("linker", "Account that can change the inbound limit (default: the admin)")
  .addOptionalParam(
    "target",
    "The other chain, on which the counterpart is checked: a configured network's name, or an RPC URL",
  )
  .addFlag("unchecked", "Skip the counterpart check. A wrong counterpart can drain the lockbox")
  .addOptionalParam(
    "holder",
    "Any account that holds the token, used to simulate locking and unlocking it (default: the sender)",
  )
  .addFlag(
    "untried",
    "Skip the lock and unlock simulation. An incompatible token could be stuck in the lockbox forever",
  )
  .addFlag("noCompile", "Skip compilation and use the existing artifacts")
  .setAction(async (args: LockboxArgs, hre): Promise<LockboxDeployment> => {
    const session = await openBuildSession(hre, args);
    const deployment = await openDeployment(session);
    const chainId = parseChainId("chain", args.chain);
    const token = await openExisting(session, deployment, args.token);
    const address = await token.getAddress();
    const symbol = await symbolOf(token);
    const unit = await unitOf(token);
    const gateway = await laneEnd(deployment, chainId);
    const counterpart = await findCounterpart(session, { named: args.counterpart, chainId, symbol, token: address });
    if (args.unchecked !== true) {
      const decimals = await token.decimals();
      await requireCounterpart(session, { chainId, counterpart, decimals, gateway, target: args.target });
    }
    const inbound = parseInbound(unit, args);
    const link = { chainId, counterpart, inbound };
    const { plan, admin } = await planOf(session, deployment, args, { token: address, links: [link] });
    const isKnown = address === deployment.token?.cos.target || (await session.provider.getCode(plan.address)) !== "0x";
    if (args.untried !== true && !isKnown) {
      const holder = await session.accountOrSender("holder", args.holder);
      await simulateRoundTrip(session, { token, holder, plan, link, gateway: deployment.gateway });
    }
    const what =
      `Create the lockbox of ${symbol} (${address}), permanently linked to ${counterpart} on chain ${chainId}, ` +
      `with an inbound limit of ${formatInboundLimit(unit, inbound)} and admin ${admin}`;
    const lockbox = await lockingDeployment(session.deploymentPath, () => createLockbox(session, plan, symbol, what));
    session.say(`  the lockbox of ${symbol} is ${plan.address}`);
    const limit = args.limit === undefined ? "" : ` --limit ${args.limit}`;
    const there = networkOf(session, chainId) ?? "…";
    session.say(
      `  now link the counterpart to it: ${taskCommand("qsc:link")} --network ${there} --token ${counterpart} ` +
        `--chain ${session.chainId} --counterpart ${plan.address}${limit} --window ${args.window}`,
    );
    return lockbox;
  });

/** Connects to an existing ERC-20 token. Throws if it is a QSC. */
async function openExisting(
  session: Session,
  { token: cos, qscFactory }: DeployedContracts,
  named: string,
): Promise<ContractTypes["QSC"]> {
  if (named === "COS" && cos === undefined) {
    throw new TaskError("COS is not deployed on this chain. To use --token COS, set --network to the home chain.");
  }
  const address = named === "COS" ? await cos?.cos.getAddress() : parseAccount("token", named);
  const token = await openToken(session, address ?? "");
  if (BigInt(await qscFactory.issuerOf(token)) !== 0n) {
    throw new TaskError(
      `The token ${named} is a QSC, which needs no lockbox. Link it to its counterpart with qsc:link.`,
    );
  }
  await unitOf(token).catch((error: unknown) => {
    if (lostEndpoint(error) !== undefined) throw error;
    throw new TaskError(
      `Cannot read the decimals or symbol of ${named}. A lockbox requires an ERC-20 token that has both.`,
      error,
    );
  });
  return token;
}

/** Returns the address of the gateway on another chain. Throws if there is no lane to that chain. */
async function laneEnd({ gateway }: DeployedContracts, chainId: bigint): Promise<string> {
  if ((await gateway.laneChainIds()).includes(chainId)) return (await gateway.laneState(chainId)).remoteGateway;
  throw new TaskError(`There is no lane to chain ${chainId}. Check --chain, or open a lane with qcp:add-lane.`);
}

/**
 * Plans the lockbox that the arguments describe. The default admin of 3.0.0 was the multisig, so if the same command
 * has created that lockbox, its plan is returned instead of a second one's.
 */
async function planOf(
  session: Session,
  deployment: DeployedContracts,
  args: LockboxArgs,
  { token, links }: Pick<LockboxTerms, "token" | "links">,
): Promise<{ readonly plan: LockboxPlan; readonly admin: string }> {
  const gateway = await deployment.gateway.getAddress();
  const adminDelay = parseDuration("admin-delay", args.adminDelay);
  const pauser = await pauserOf(session, deployment, args);
  const linker = args.linker === undefined ? undefined : await session.account("linker", args.linker);
  const planFor = async (admin: string): Promise<{ readonly plan: LockboxPlan; readonly admin: string }> => {
    const roles = { admin, adminDelay, pauser, linker: linker ?? admin };
    return { plan: await planLockbox({ token, gateway, roles, links }, session.artifacts), admin };
  };
  if (args.admin !== undefined) return planFor(await session.account("admin", args.admin));
  const multisig = deployment.deploymentFile.roleMembers?.multisig;
  if (multisig === undefined) throw notHandedOver("admin");
  const earlier = await planFor(multisig);
  if ((await session.provider.getCode(earlier.plan.address)) !== "0x") return earlier;
  return planFor(await deployment.accessManager.getAddress());
}

async function pauserOf(
  session: Session,
  { accessManager, deploymentFile }: DeployedContracts,
  { pauser }: LockboxArgs,
): Promise<string> {
  if (pauser !== undefined) return session.account("pauser", pauser);
  const guardian = deploymentFile.roleMembers?.guardian;
  if (guardian === undefined) throw notHandedOver("pauser");
  if ((await accessManager.hasRole(GUARDIAN_ROLE, guardian)).isMember) return guardian;
  throw new TaskError(`--pauser is missing. Its default, ${guardian}, has lost the GUARDIAN role.`);
}

function notHandedOver(key: string): TaskError {
  return new TaskError(
    `--${key} is missing. It has no default because the deployment has not been handed over to a multisig and a ` +
      "guardian yet.",
  );
}

/** Deploys the lockbox unless it already exists, and saves it to the deployment file. */
async function createLockbox(
  session: Session,
  plan: LockboxPlan,
  symbol: string,
  what: string,
): Promise<LockboxDeployment> {
  const { hre, provider } = session;
  const { address, initCode, call } = plan;
  const args = serializeArgs(plan.args) as LockboxDeployment["args"];
  const deploymentFile = await loadDeploymentFile(session);
  requireFirst(deploymentFile, { address, args });
  let receipt: TransactionReceipt | undefined;
  if ((await provider.getCode(address)) === "0x") {
    // Simulate the constructor directly, because the CREATE2 proxy discards its revert reason.
    await withExplainedErrors(session, () => provider.call({ data: initCode }));
    receipt = await submit(session, what, call);
  }
  const recorded = deploymentFile.lockboxes?.find((lockbox) => lockbox.address === address);
  if (recorded !== undefined && receipt === undefined) return recorded;
  const created = {
    symbol,
    address,
    // A lockbox that an earlier run failed to save was created after the deployment, so that block is a lower bound.
    block: receipt?.blockNumber ?? Math.max(...Object.values(deploymentFile.contracts).map(({ block }) => block)),
    ...(receipt === undefined ? {} : { transaction: receipt.hash }),
    args,
    codeHash: keccak256(await provider.getCode(address)),
    ...(await buildOrigin(compilationsOf(hre))("Lockbox")),
  };
  const others = (deploymentFile.lockboxes ?? []).filter((lockbox) => lockbox.address !== address);
  await saveDeploymentFile(session.deploymentPath, { ...deploymentFile, lockboxes: [...others, created] });
  return created;
}

/** Throws if the token already has another lockbox for the same chain, because users would not know which to use. */
function requireFirst(
  { lockboxes = [] }: DeploymentFile,
  { address, args: [token, , , links] }: Pick<LockboxDeployment, "address" | "args">,
): void {
  const chains = links.map(({ chainId }) => chainId);
  const other = lockboxes.find(
    (lockbox) =>
      lockbox.address !== address &&
      lockbox.args[0] === token &&
      lockbox.args[3].some(({ chainId }) => chains.includes(chainId)),
  );
  if (other !== undefined) {
    throw new TaskError(
      `The lockbox ${other.address} of ${other.symbol} leads to chain ${chains.join()} already. Use it instead of ` +
        "creating a second one.",
    );
  }
}
