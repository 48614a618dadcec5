import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import hre, { ethers } from "hardhat";
import { GUEST_MARK } from "../../protocol/layer2/guest";
import { PAYING_FUNCTIONS } from "../../tasks/role/callReceiver";
import { restrictedFunctions } from "../../tasks/role/functions";
import { TaskError } from "../../tasks/taskError";
import { treeFileOf } from "../support/airdropModel";
import { errorOf } from "../support/expectError";
import { namedWallet } from "../support/namedWallet";
import { parts, testArtifacts } from "../support/scenes/deployment";
import { temporaryFolder } from "../support/temporaryFolder";
import { afresh, deployed, run, type TasksFixture } from "./support";

/** Matches the name and description of a parameter that may hold a receiver, directly or in a file. */
const RECEIVER_LIKE =
  /^(to|args|calls)\b|^\w+To\b|account|address|recipient|receiv|owner|holder|beneficiar|payee|refund|\blist\b|tree|csv|yaml/i;

/** Parameters that mean the same in every task that has them, and never receive anything. */
const NEVER_RECEIVERS = "from nonce safe token asset validator candidate by rules key signer gateway counterpart";

/** The other parameters that look like receivers but are not, by the reason. */
const NOT_RECEIVERS = {
  "has or loses a role": `council:suspend.account council:lift-suspension.account council:revoke-guardian.account
    qsc:certify.issuer qsc:create.admin qsc:create.freezer qsc:create.pauser qsc:create.banker qsc:create.linker
    qsc:lockbox.admin qsc:lockbox.pauser qsc:lockbox.linker qsc:grant.account qsc:revoke.account`,
  "is sent a message or an attestation": `qcp:send.to qcp:send.recipient eas:trace.next eas:credit.subject
    eas:identity.subject`,
  "gets a permission that only its own signature can use": `game:play.invite layer2:play.guests layer2:play.giveSeat
    market:list.taker layer2:offer.buyer layer2:lend.to cover:create.friends cover:admit.account cover:expel.account
    airdrop:claim.account`,
  "selects what is already an account's": `qsc:freeze.account qsc:unfreeze.account qsc:lockbox.holder
    qsc:release.beneficiary layer2:escape.account layer2:accounts.owner layer2:delegations.owner layer2:status.poster
    layer2:collect.claim airdrop:claim.tree mining:show.account name:show.account`,
  "is the sender's layer 2 account": `layer2:offer.account layer2:buy.account layer2:transfer.account
    layer2:withdraw.account layer2:play.account layer2:change-owner.account layer2:grant-key.account
    layer2:revoke-key.account`,
  "is not an account": `qcp:send.gasLimit asset:bridge.gas layer2:withdraw.fee mining:pay.amount swap.sell swap.buy
    airdrop:claim.signature eas:trace.after market:buy.order market:cancel.order mining:create.ceiling
    airdrop:build.accountColumn`,
};

/** Receivers whose test needs a sequencer, a second chain or no chain, by the file that has it. */
const TESTED_ELSEWHERE = {
  "layer2/layer2.test.ts": "layer2:deposit.to layer2:transfer.to layer2:withdraw.to layer2:change-owner.to",
  "itemBridge.test.ts": "asset:bridge.to",
  "airdrop.test.ts": "airdrop:build.csv",
};

function fileWith(text: string): string {
  const path = join(temporaryFolder("receivers-"), "file");
  writeFileSync(path, text);
  return path;
}

const GUEST = namedWallet("guest of the tasks").address;
const VALIDATOR = namedWallet("validator").address;
const NEW_TOKEN = { name: "New", symbol: "NEW" };
const ROUND = { start: "1000000000", end: `${Math.floor(Date.now() / 1_000) + 365 * 86_400}` };

/** For each checked parameter, the arguments with which its task would pay `to`. */
const CHECKED: Readonly<Record<string, (to: string) => object>> = {
  "airdrop:open.tree": (account) => ({
    ...ROUND,
    tree: fileWith(treeFileOf([{ account, amount: 1n }])),
  }),
  "asset:define.royaltyTo": (royaltyTo) => ({ game: "1", kind: "item", cap: "1", royalty: "5", uri: "a", royaltyTo }),
  "asset:mint.to": (to) => ({ item: "1", to }),
  "asset:reclaim.to": (to) => ({ sent: "0x", to }),
  "cos:claim.to": (to) => ({ position: "1", to }),
  "cos:withdraw.to": (to) => ({ position: "1", to }),
  "cover:withdraw.to": (to) => ({ club: "1", to }),
  "fund.list": (to) => ({ list: fileWith(JSON.stringify({ [to]: "1" })) }),
  "game:claim-quest.account": (account) => ({ quest: "1", account }),
  "govern:grant.to": (to) => ({ amount: "1", purpose: "a", to }),
  "govern:propose.calls": (to) => ({ calls: `EcosystemVault.transfer(${VALIDATOR},${to},1)`, description: "a" }),
  "layer2:challenge.to": (to) => ({ to }),
  "mining:create.operator": (operator) => ({ token: "GAME", daily: "1", ceiling: "1", operator }),
  "mining:pay.to": (to) => ({ amount: "1", to }),
  "name:give.to": (to) => ({ name: "ada@dice", to }),
  "name:register.to": (to) => ({ name: "dice", to }),
  "node:claim.to": (to) => ({ position: "1", to }),
  "node:withdraw.to": (to) => ({ position: "1", to }),
  "payouts.to": (to) => ({ withdraw: true, to }),
  "qsc:create.allocations": (to) => ({
    ...NEW_TOKEN,
    allocations: fileWith(JSON.stringify({ supply: "1", allocations: [{ label: "Team", share: "100%", to }] })),
  }),
  "qsc:create.holders": (to) => ({ ...NEW_TOKEN, holders: `${to}:1` }),
  "qsc:exchange.to": (to) => ({ token: "GAME", chain: "56", amount: "1", unchecked: true, to }),
  "qsc:issue.to": (to) => ({ token: "GAME", amount: "1", to }),
  "revenue:withdraw.to": (to) => ({ token: "BNB", pool: "cos", position: "1", to }),
  "role:call.args": (to) => ({ contract: "RevenueSplitter", function: "setTreasury", args: to }),
  "validator:claim.to": (to) => ({ validator: VALIDATOR, to }),
  "validator:withdraw.to": (to) => ({ validator: VALIDATOR, to }),
  "vault:transfer.to": (to) => ({ amount: "1", to }),
};

/** The names of the restricted functions whose address arguments are not paid: roles, contracts, tokens and spenders. */
const NOT_PAYING = `addLane admitByRecovery appointCouncil approve certify fund link listAsset revoke setLiveness
  setRecipient setRegistry setSequencer setSlashers setTokenAllowed setVault restoreEpoch`;

const wordsOf = (...texts: string[]): string[] => texts.flatMap((text) => text.split(/\s+/));

async function withToken(): Promise<TasksFixture & { readonly token: string }> {
  const fixture = await deployed();
  const { multisig } = await parts();
  const issuer = await ethers.provider.getSigner(0);
  await run(fixture.file, "qsc:certify", { from: await multisig.getAddress(), issuer: issuer.address });
  const { token } = await run<{ token: string }>(fixture.file, "qsc:create", { name: "Game", symbol: "GAME" });
  return { ...fixture, token };
}

describe("Receivers in tasks", () => {
  it("checks every parameter that looks like a receiver, unless it is listed as something else", () => {
    const found = Object.values(hre.tasks)
      .filter(({ isSubtask, paramDefinitions }) => !isSubtask && "quiet" in paramDefinitions)
      .flatMap(({ name: task, paramDefinitions, positionalParamDefinitions }) =>
        [...Object.values(paramDefinitions), ...positionalParamDefinitions]
          .filter(({ name, description, isFlag }) => !isFlag && RECEIVER_LIKE.test(`${name} ${description}`))
          .filter(({ name }) => !wordsOf(NEVER_RECEIVERS).includes(name))
          .map(({ name }) => `${task}.${name}`),
      );
    const listed = wordsOf(...Object.keys(CHECKED), ...Object.values({ ...NOT_RECEIVERS, ...TESTED_ELSEWHERE }));
    expect(found.sort()).to.deep.equal(listed.sort());
  });

  it("checks every restricted function that takes an address, unless it is listed as not paying it", async () => {
    const { deployment } = await afresh(withToken);
    const functions = await restrictedFunctions(deployment.deploymentFile, testArtifacts);
    const unlisted = functions
      .filter(({ contract, fragment }) => contract !== "AccessManager" && fragment.format().includes("address"))
      .filter(({ fragment }) => !wordsOf(NOT_PAYING).includes(fragment.name))
      .map(({ contract, fragment }) => `${contract}.${fragment.name}`)
      .filter((name) => !(name in PAYING_FUNCTIONS));
    expect(unlisted).to.deep.equal([]);
  });

  for (const [parameter, argsFor] of Object.entries(CHECKED)) {
    const [task = ""] = parameter.split(".");
    it(`${parameter} refuses a token and a contract of the network, and sends nothing`, async () => {
      const { file, deployment, token } = await afresh(withToken);
      const { COSToken, RollupVault } = deployment.deploymentFile.contracts;
      const block = await time.latestBlock();
      // An airdrop's list is compared only with the deployment file, which does not have the QSC.
      for (const to of [task === "airdrop:open" ? COSToken?.address : token, RollupVault?.address]) {
        const error = await errorOf(run(file, task, argsFor(to ?? ZeroAddress)), TaskError);
        expect(error.cause, error.message).to.include({ code: "NOT_A_RECEIVER" });
      }
      expect(await time.latestBlock()).to.equal(block);
    });
  }

  it("pays tokens to the treasuries that can spend them", async () => {
    const { file, deployment } = await afresh(withToken);
    const { EcosystemVault, ContributorsVesting, StakeGovernor } = deployment.deploymentFile.contracts;
    for (const treasury of [EcosystemVault, ContributorsVesting, StakeGovernor]) {
      const issued = await run(file, "qsc:issue", { token: "GAME", amount: "1", to: treasury?.address });
      expect(issued).to.include({ balance: ethers.parseEther("1") });
    }
  });

  it("refuses a guest of the sequencer at SEQUENCER_URL, and pays on layer 1 once that sequencer is down", async () => {
    const { file } = await afresh(withToken);
    const key = {
      address: ZeroAddress,
      nonce: "0",
      expiry: "1",
      scope: 0,
      gameId: "0",
      asset: GUEST_MARK,
      budget: "0",
    };
    const account = { kind: "Account", index: 1, owner: GUEST.toLowerCase(), nonce: "0", balances: [], keys: [key] };
    const server = createServer((_, response) => response.end(JSON.stringify({ accounts: [account] })));
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const issue = () => run(file, "qsc:issue", { token: "GAME", amount: "1", to: GUEST });
    process.env.SEQUENCER_URL = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    try {
      expect((await errorOf(issue(), TaskError)).cause).to.include({ code: "NOT_A_RECEIVER" });
      server.removeAllListeners("request").on("request", ({ socket }) => socket.destroy());
      expect(await issue()).to.include({ balance: ethers.parseEther("1") });
    } finally {
      delete process.env.SEQUENCER_URL;
      server.close();
    }
  });
});
