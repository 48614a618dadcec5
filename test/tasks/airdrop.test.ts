import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { parseEther } from "ethers";
import type { TokenContracts } from "../../deploy/deploymentFile/deployedContracts";
import { deploy, type Deployment } from "../../deploy/deployment";
import { fileDeploymentStore } from "../../deploy/deploymentFile/deploymentFile";
import type { BuiltAirdrop } from "../../tasks/airdrop/build";
import type { OpenResult } from "../../tasks/airdrop/open";
import { loadTree } from "../../tasks/airdrop/treeFile";
import { coreParameters, deployHome, optionsFor, parts } from "../support/scenes/deployment";
import { savedForms } from "../support/savedForms";
import { temporaryFolder } from "../support/temporaryFolder";
import { errorMessageOf, recordingSay } from "./support";

interface Files {
  readonly deploymentFile: string;
  readonly csv: string;
  readonly tree: string;
}

interface AirdropFixture {
  readonly deployment: Deployment;
  readonly token: TokenContracts;
  readonly files: Files;
  readonly accounts: readonly string[];
  readonly start: bigint;
  readonly end: bigint;
}

async function folder(): Promise<Files> {
  const path = temporaryFolder("airdrop-");
  return { deploymentFile: join(path, "record.json"), csv: join(path, "list.csv"), tree: join(path, "tree.json") };
}

async function home(): Promise<AirdropFixture> {
  const files = await folder();
  const deployment = await deployHome();
  await fileDeploymentStore(files.deploymentFile).save(deployment.deploymentFile);
  const { token } = deployment;
  if (token === undefined) throw new Error("no COS");
  const accounts = (await ethers.getSigners()).slice(0, 4).map(({ address }) => address);
  const list = accounts.map((account, index) => `${account},${100 + index}.5`);
  await writeFile(files.csv, ["account,amount", ...list, ""].join("\n"));
  await hre.run("airdrop:build", { csv: files.csv, out: files.tree, quiet: true });
  const start = BigInt(await time.latest()) + 1_000n;
  return { deployment, token, files, accounts, start, end: start + 86_400n };
}

/** Round 0 is open. */
async function opened(): Promise<AirdropFixture> {
  const fixture = await home();
  for (let run = 0; run < 2; ++run) {
    await open(fixture, { from: "1" });
    await time.increase(61);
  }
  await time.increaseTo(fixture.start);
  return fixture;
}

function run<Result>(files: Files, name: string, args: Readonly<Record<string, unknown>>): Promise<Result> {
  return hre.run(name, { deployment: files.deploymentFile, quiet: true, ...args }) as Promise<Result>;
}

function open({ files, start, end }: AirdropFixture, change: object): Promise<OpenResult> {
  return run(files, "airdrop:open", { tree: files.tree, start: `${start}`, end: `${end}`, ...change });
}

async function build(
  text: string | Uint8Array,
  unit = "cos",
): Promise<{ readonly file: BuiltAirdrop; readonly bytes: string }> {
  const files = await folder();
  await writeFile(files.csv, text);
  const file = await run<BuiltAirdrop>(files, "airdrop:build", { csv: files.csv, out: files.tree, unit });
  return { file, bytes: await readFile(files.tree, "utf8") };
}

const ALICE = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";
const BOB = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

describe("airdrop tasks", () => {
  describe("airdrop:build", () => {
    it("writes an identical Merkle tree file regardless of the CSV's header row, line endings and letter case", async () => {
      const { file, bytes } = await build(`account,amount\n${ALICE},12.5\n${BOB},0.000000000000000001\n`);
      expect(file.total).to.equal("12500000000000000001");
      expect(file.root).to.equal("0xaeeb8a60665f664ec2eef8e4b28b395630df51c8d0ed665b9041d493c7a19a22");
      for (const same of [
        `${ALICE},12.5\n${BOB},0.000000000000000001`,
        `\uFEFFAccount, Amount\r\n ${ALICE.toLowerCase()} , 12.50\r\n${BOB.toLowerCase()},0.000000000000000001\r\n`,
      ]) {
        expect((await build(same)).bytes).to.equal(bytes);
      }
      expect(JSON.parse(bytes)).to.deep.equal({
        format: "cos-airdrop-2",
        root: file.root,
        total: file.total,
        entries: [
          [ALICE.toLowerCase(), "12500000000000000000"],
          [BOB.toLowerCase(), "1"],
        ],
      });
    });

    it("accepts CSV files in the formats that spreadsheets and block explorers export", async () => {
      const { bytes } = await build(`${ALICE},5\n${BOB},6`);
      for (const same of [
        `address,amount\n"${ALICE}","5"\n\n"${BOB}","6"\n\n`,
        `Wallet;Tokens\r${ALICE};5\r${BOB};6\r;\r`,
        `"Balance","HolderAddress","Note"\n5,${ALICE},"one; two, three"\n6,${BOB},`,
        `地址,数量\n${ALICE},5\n${BOB},6`,
        Buffer.from(`\uFEFF${ALICE}\t5\r\n${BOB}\t6\r\n`, "utf16le"),
      ]) {
        expect((await build(same)).bytes, `${same}`).to.equal(bytes);
      }
      expect((await build(`${ALICE},${parseEther("5")}\n${BOB},${parseEther("6")}`, "wei")).bytes).to.equal(bytes);
    });

    it("rejects ambiguous amounts and columns with advice on how to fix them", async () => {
      for (const [text, advice, unit] of [
        [`${ALICE},${parseEther("5")}`, "--unit wei"],
        [`${ALICE},1.5`, "whole number of wei", "wei"],
        [`${ALICE},1`, "--unit gwei", "gwei"],
        [`${ALICE};1.000`, "--decimal-mark"],
        [`${ALICE},1,000`, "was split in two"],
        [`${ALICE},1E+21`, "formatted as text"],
        [`address,balance,amount\n${ALICE},1,2`, "--amount-column"],
        [`ox${ALICE.slice(2)},1\n${BOB},1`, "line 1: "],
        [`${ALICE},1\n"${BOB},1`, "line 2: the file is not valid CSV"],
      ] as const) {
        expect(await errorMessageOf(build(text, unit))).to.contain(advice);
      }
    });

    it("uses the columns and the decimal mark that are named, and shows them with the first rows", async () => {
      const { csv, tree } = await folder();
      await writeFile(csv, `Wallet;Referrer;COS;USD\n${ALICE};${BOB};25.000;12,5\n`);
      const args = { csv, out: tree, accountColumn: "wallet", amountColumn: "3", decimalMark: "Comma" };
      const { lines } = await recordingSay(() => hre.run("airdrop:build", args) as Promise<BuiltAirdrop>);
      expect(lines[0]).to.contain('1 ("Wallet")').and.contain('3 ("COS")').and.contain(`${ALICE} gets 25000.0 COS`);
      const refused = await errorMessageOf(hre.run("airdrop:build", { ...args, decimalMark: "dash" }));
      expect(refused).to.contain("--decimal-mark dash");
    });

    it("reads a list and its tree in every form in which editors save them", async () => {
      const list = `account,amount\n${ALICE},5\n`;
      const { file, bytes } = await build(list);
      const { tree } = await folder();
      const reordered = JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(bytes) as object).reverse()));
      for (const saved of Object.values(savedForms(list))) expect((await build(saved)).bytes).to.equal(bytes);
      for (const saved of [reordered, ...Object.values(savedForms(bytes))]) {
        await writeFile(tree, saved);
        expect((await loadTree(tree)).root).to.equal(file.root);
      }
      await writeFile(tree, Buffer.from(bytes, "utf16le"));
      expect(await errorMessageOf(loadTree(tree))).to.contain("UTF-8");
    });

    it("reports every invalid CSV line, and writes no output file", async () => {
      const files = await folder();
      const swapped = ALICE.replace("f39F", "F39f");
      const lines = [
        "account,amount",
        `${ALICE},1`,
        `${BOB}`,
        `${BOB},1,2`,
        `${BOB},"1,000"`,
        "0x1234,1",
        `${swapped},1`,
        `0x${"0".repeat(40)},1`,
        `${BOB},1.2.3`,
        `${BOB},-1`,
        `${BOB},1e3`,
        `${BOB},0.0000000000000000001`,
        `${BOB},0.0`,
        `${ALICE.toLowerCase()},2`,
      ];
      await writeFile(files.csv, lines.join("\n"));
      const words = await errorMessageOf(run(files, "airdrop:build", { csv: files.csv, out: files.tree }));
      for (let line = 3; line <= lines.length; ++line) expect(words).to.contain(`line ${line}: `);
      expect(words).not.to.contain("line 2: ");
      expect(words).to.contain("checksum").and.contain(`${ALICE} is already listed on line 2`);
      expect(await errorMessageOf(run(files, "airdrop:claim", { tree: files.tree, round: "0" }))).to.contain(
        "cannot be read",
      );
    });

    it("reports at most 20 invalid lines", async () => {
      const words = await errorMessageOf(build(`${ALICE},0\n`.repeat(25)));
      expect(words).to.contain("line 20: ").and.contain("and 5 more").and.not.contain("line 21: ");
    });

    it("rejects an empty list, a total that overflows, and files that it cannot read or write", async () => {
      expect(await errorMessageOf(build("account,amount\n"))).to.contain("has no entries");
      expect(await errorMessageOf(build(`${ALICE},340282366920938463464\n`))).to.contain("line 1: the amounts sum to");
      const files = await folder();
      expect(await errorMessageOf(run(files, "airdrop:build", { csv: files.csv, out: files.tree }))).to.contain(
        `--csv ${files.csv}`,
      );
      await writeFile(files.csv, `${ALICE},1`);
      const out = join(files.tree, "in", "no", "folder");
      expect(await errorMessageOf(run(files, "airdrop:build", { csv: files.csv, out }))).to.contain(`--out ${out}`);
      const ontoItself = run(files, "airdrop:build", { csv: files.csv, out: files.csv });
      expect(await errorMessageOf(ontoItself)).to.contain("is the list itself");
      expect(await readFile(files.csv, "utf8")).to.equal(`${ALICE},1`);
    });
  });

  describe("airdrop:open", () => {
    it("prints the calls for the multisig to send if the sender lacks the required role", async () => {
      const fixture = await loadFixture(home);
      const { multisig } = await parts();
      for (const step of ["schedule", "execute"]) {
        const { approval, opening } = await open(fixture, {});
        if (approval?.outcome !== "printed" || opening.outcome !== "printed") throw new Error("not printed");
        expect([approval.step, opening.step]).to.deep.equal([step, step]);
        for (const { call } of [approval, opening]) await multisig.sendTransaction(call);
        await time.increase(61);
      }
      const round = await fixture.token.airdrop.roundOf(0);
      expect(round.remaining).to.equal(parseEther("408"));
      expect([round.start, round.end]).to.deep.equal([fixture.start, fixture.end]);
    });

    it("schedules the token approval and the new airdrop round when run as the multisig, and executes both after the timelock", async () => {
      const fixture = await loadFixture(home);
      const first = await open(fixture, { from: "1" });
      expect([first.approval?.outcome, first.opening.outcome]).to.deep.equal(["scheduled", "scheduled"]);
      await time.increase(61);
      const second = await open(fixture, { from: "1" });
      expect([second.approval?.outcome, second.opening.outcome]).to.deep.equal(["executed", "executed"]);
      expect(await fixture.token.airdrop.roundCount()).to.equal(1n);
    });

    it("refuses an end in the wrong century, which would lock the unclaimed COS, but can cancel such a round", async () => {
      const fixture = await loadFixture(home);
      const { multisig } = await parts();
      const { airdrop, airdropVault, cos } = fixture.token;
      const end = fixture.end + 100n * 365n * 86_400n;
      const late = { from: "1", end: new Date(Number(end) * 1_000).toISOString() };
      expect(await errorMessageOf(open(fixture, late))).to.contain("3650 days");

      const { root, total } = JSON.parse(await readFile(fixture.files.tree, "utf8")) as BuiltAirdrop;
      const data = airdrop.interface.encodeFunctionData("openRound", [root, total, fixture.start, end]);
      const approval = airdropVault.interface.encodeFunctionData("approve", [cos.target, airdrop.target, total]);
      const manager = fixture.deployment.accessManager.connect(multisig);
      await manager.schedule(airdropVault, approval, 0);
      await manager.schedule(airdrop, data, 0);
      expect((await open(fixture, { ...late, cancel: true })).opening.outcome).to.equal("cancelled");
    });

    it("accepts ISO 8601 dates for --start and --end", async () => {
      const fixture = await loadFixture(home);
      const at = (seconds: bigint): string => new Date(Number(seconds) * 1_000).toISOString();
      const { opening } = await open(fixture, { start: at(fixture.start), end: at(fixture.end) });
      if (opening.outcome !== "printed") throw new Error(opening.outcome);
      const { airdrop } = fixture.token;
      const { accessManager } = fixture.deployment;
      const [, scheduled] = accessManager.interface.decodeFunctionData("schedule", opening.call.data);
      const [, , start, end] = airdrop.interface.decodeFunctionData("openRound", scheduled as string);
      expect([start, end]).to.deep.equal([fixture.start, fixture.end]);
    });

    it("rejects an invalid claim window, an invalid or modified tree file, and a total above the vault's balance", async () => {
      const fixture = await loadFixture(home);
      const rejected = async (change: Readonly<Record<string, string>>): Promise<string> =>
        errorMessageOf(open(fixture, change));
      expect(await rejected({ end: `${fixture.start}` })).to.contain("must be later than --start");
      expect(await rejected({ start: "1000000000", end: "1000000001" })).to.contain("is in the past");
      expect(await rejected({ start: "tomorrow" })).to.contain("--start tomorrow");
      expect(await rejected({ start: "2027-01-31" })).to.contain("--start 2027-01-31");
      expect(await rejected({ tree: fixture.files.csv })).to.contain("not written by airdrop:build");
      const changed = (await readFile(fixture.files.tree, "utf8")).replace(
        "100500000000000000000",
        "900500000000000000000",
      );
      const tree = `${fixture.files.tree}.changed`;
      await writeFile(tree, changed);
      expect(await rejected({ tree })).to.contain("changed since");
      await writeFile(fixture.files.csv, `${ALICE},200000001\n`);
      const large = `${fixture.files.tree}.large`;
      await run(fixture.files, "airdrop:build", { csv: fixture.files.csv, out: large });
      expect(await rejected({ tree: large })).to.contain("the airdrop vault holds 200000000.0");
    });
  });

  describe("airdrop:claim", () => {
    it("pays the sender's allocation, and rejects a second claim", async () => {
      const { files, token, accounts } = await loadFixture(opened);
      const args = { tree: files.tree, round: "0" };
      const done = await run(files, "airdrop:claim", args);
      expect(done).to.deep.equal({ account: accounts[0], amount: parseEther("100.5") });
      expect(await token.cos.balanceOf(accounts[0] ?? "")).to.equal(parseEther("100.5"));
      expect(await errorMessageOf(run(files, "airdrop:claim", args))).to.contain(
        "has already claimed its COS in round 0",
      );
    });

    it("prints the typed data that another account must sign, and claims for that account with a valid signature", async () => {
      const { files, token, accounts } = await loadFixture(opened);
      const account = accounts[2] ?? "";
      const args = { tree: files.tree, round: "0", account };
      const words = await errorMessageOf(run(files, "airdrop:claim", args));
      const { domain, message } = JSON.parse(words.slice(words.indexOf("{"))) as {
        domain: Record<string, unknown>;
        message: Record<string, unknown>;
      };
      const types = {
        Claim: [
          { name: "round", type: "uint256" },
          { name: "index", type: "uint256" },
          { name: "account", type: "address" },
          { name: "amount", type: "uint256" },
        ],
      };
      const [wrong, right] = await Promise.all(
        [1, 2].map(async (index) => (await ethers.getSigners())[index]?.signTypedData(domain, types, message)),
      );
      const forged = await errorMessageOf(run(files, "airdrop:claim", { ...args, signature: wrong }));
      expect(forged).to.contain("Claim not signed");
      await run(files, "airdrop:claim", { ...args, signature: right });
      expect(await token.cos.balanceOf(account)).to.equal(parseEther("102.5"));
    });

    it("rejects an unknown or ended round, an unlisted account, a malformed signature and the wrong tree file", async () => {
      const fixture = await loadFixture(opened);
      const { files } = fixture;
      const claim = (change: Readonly<Record<string, string>>): Promise<string> =>
        errorMessageOf(run(files, "airdrop:claim", { tree: files.tree, round: "0", ...change }));
      expect(await claim({ round: "1" })).to.contain("1 rounds were opened");
      expect(await claim({ from: "7" })).to.contain("is not on the list");
      expect(await claim({ account: BOB, signature: "sure" })).to.contain("--signature sure");
      const other = `${files.tree}.other`;
      await writeFile(files.csv, `${ALICE},5\n`);
      await run(files, "airdrop:build", { csv: files.csv, out: other });
      expect(await claim({ tree: other })).to.contain("has root");
      await time.increaseTo(fixture.end - 1n);
      expect(await claim({})).to.contain("ended at");
    });

    it("rejects a claim before the round starts", async () => {
      const fixture = await loadFixture(home);
      await open(fixture, { from: "1" });
      await time.increase(61);
      await open(fixture, { from: "1" });
      const words = await errorMessageOf(run(fixture.files, "airdrop:claim", { tree: fixture.files.tree, round: "0" }));
      expect(words).to.contain("opens at");
    });
  });
});

describe("vesting:release", () => {
  it("lets any account release the vested tokens to the beneficiary, and fails once all are released", async () => {
    const { files, deployment } = await loadFixture(home);
    await time.increase(730 * 86_400);
    const done = await run(files, "vesting:release", { group: "advisors", from: "7" });
    expect(done).to.deep.equal({ beneficiary: deployment.parameters.multisig, amount: parseEther("50000000") });
    expect(await errorMessageOf(run(files, "vesting:release", { group: "advisors" }))).to.contain("released already");
  });

  it("rejects an unknown --group, and a release before the cliff", async () => {
    const { files } = await loadFixture(home);
    expect(await errorMessageOf(run(files, "vesting:release", { group: "friends" }))).to.contain("--group friends");
    const later = await folder();
    const parameters = await coreParameters();
    if (parameters.token === undefined) throw new Error("no COS");
    const start = BigInt(await time.latest());
    const { vesting } = parameters.token;
    const token = { ...parameters.token, vesting: { ...vesting, advisors: { ...vesting.advisors, start } } };
    await deploy({
      ...(await optionsFor({ ...parameters, token })),
      deploymentStore: fileDeploymentStore(later.deploymentFile),
    });
    expect(await errorMessageOf(run(later, "vesting:release", { group: "advisors" }))).to.contain(
      "nothing is released before",
    );
  });
});
