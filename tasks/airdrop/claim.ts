import { TypedDataEncoder, formatEther, isHexString } from "ethers";
import { task } from "hardhat/config";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openCOS } from "../openDeployment";
import { openSession } from "../session";
import { parseId } from "../parseValues";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { loadTree } from "./treeFile";

interface ClaimArgs extends CommonArgs {
  readonly tree: string;
  readonly round: string;
  readonly account?: string;
  readonly signature?: string;
}

const CLAIM = {
  Claim: [
    { name: "round", type: "uint256" },
    { name: "index", type: "uint256" },
    { name: "account", type: "address" },
    { name: "amount", type: "uint256" },
  ],
};

withCommonParams(task("airdrop:claim", "Claims an account's COS from an airdrop round"))
  .addParam("tree", "Path of the round's published Merkle tree file")
  .addParam("round", "Round number, starting at 0")
  .addOptionalParam("account", "Account to claim for (default: the sender)")
  .addOptionalParam(
    "signature",
    "The account's EIP-712 signature, required if another account sends the claim. Omit it to print the " +
      "data to sign",
  )
  .setAction(async (args: ClaimArgs, hre): Promise<{ readonly account: string; readonly amount: bigint }> => {
    const session = await openSession(hre, args);
    const sender = (await session.signer()).address;
    const account = args.account === undefined ? sender : await session.account("account", args.account);
    const round = parseId("round", args.round);
    const tree = await loadTree(args.tree);
    const { root } = tree;
    const { cos, airdrop } = await openCOS(session);

    const count = await airdrop.roundCount();
    if (round >= count) {
      throw new TaskError(
        `--round ${round}: this round does not exist. So far, ${count} rounds were opened, numbered from 0.`,
      );
    }
    const open = await airdrop.roundOf(round);
    if (open.root !== root) {
      throw new TaskError(
        `--tree ${args.tree}: the file has root ${root}, but round ${round} has root ${open.root}. Use the ` +
          "tree that was published for this round.",
      );
    }
    const entry = tree.claimOf(account);
    if (entry === undefined) {
      throw new TaskError(`${account} is not on the list of round ${round}, so it has nothing to claim.`);
    }
    const { index, proof } = entry;
    const amount = BigInt(entry.amount);
    if (await airdrop.isClaimed(round, index)) {
      throw new TaskError(`${account} has already claimed its COS in round ${round}.`);
    }
    const now = await session.time();
    if (now < open.start) throw new TaskError(`Cannot claim yet: round ${round} opens at ${formatTime(open.start)}.`);
    if (now >= open.end) throw new TaskError(`Cannot claim: round ${round} ended at ${formatTime(open.end)}.`);

    const to = await airdrop.getAddress();
    let data: string;
    if (account === sender) {
      data = airdrop.interface.encodeFunctionData("claim", [round, index, amount, [...proof]]);
    } else {
      if (args.signature === undefined) {
        const domain = { name: "MerkleAirdrop", version: "1", chainId: session.chainId, verifyingContract: to };
        const payload = TypedDataEncoder.getPayload(domain, CLAIM, { round, index, account, amount });
        throw new TaskError(
          `${account} must authorize this claim. Have it sign the following EIP-712 data, and pass the result as ` +
            `--signature:\n${JSON.stringify(payload)}`,
        );
      }
      if (!isHexString(args.signature)) {
        throw new TaskError(`--signature ${args.signature}: expected a hex string that starts with 0x.`);
      }
      data = airdrop.interface.encodeFunctionData("claimFor", [
        round,
        index,
        account,
        amount,
        [...proof],
        args.signature,
      ]);
    }
    await submit(session, `Claim ${formatEther(amount)} COS of round ${round} for ${account}`, { to, data });
    session.say(`  ${account} has ${formatEther(await cos.balanceOf(account))} COS`);
    return { account, amount };
  });
