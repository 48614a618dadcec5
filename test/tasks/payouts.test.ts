import { loadFixture, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { MaxUint256, Wallet, ZeroAddress, formatEther, formatUnits, parseEther } from "ethers";
import type { Payout } from "../../tasks/payouts/findPayouts";
import { parts } from "../support/scenes/deployment";
import { errorMessageOf, recordingSay, run, running } from "./support";

/** Bytecode of a token with an empty symbol and 96 decimals. */
const TOO_MANY_DECIMALS_CODE = "0x606060005260806000f3";
/** Bytecode that spends over five million gas on memory, and then returns true. */
const EXPENSIVE_CODE = "0x621900005150600160005260206000f3";

/** The first account is owed BNB by the engine and the market, and by the engine and the splitter a token that only logs name. */
async function owing() {
  const { file, deployment } = await running();
  const { deployer, multisig } = await parts();
  const { engine, marketplace, revenue } = deployment.games!;
  const token = await ethers.deployContract("HostileERC20Mock");
  const allow = await deployment.revenueSplitter!.setTokenAllowed.populateTransaction(token, true);
  await deployment.accessManager.connect(multisig).schedule(allow.to, allow.data, 0);
  await time.increase(61);
  await multisig.sendTransaction(allow);
  await token.mint(deployer, 103);
  for (const spender of [engine, revenue]) await token.approve(spender, MaxUint256);
  await revenue.credit(1, token, 100);
  const terms = { setup: "0x", players: 2, moveSeconds: 60, lifeSeconds: 6_000, invited: [] };
  await engine.createGame(1, { ...terms, token: ZeroAddress, stake: 5 }, { value: 5 });
  await engine.createGame(1, { ...terms, token, stake: 3 });
  for (const session of [1, 2]) await engine.leaveGame(session);
  await marketplace.deposit({ value: 7 });
  const amounts = async (args = {}) =>
    (await run<readonly Payout[]>(file, "payouts", args)).map(({ amount }) => amount);
  return { token, amounts, to: Wallet.createRandom().address };
}

describe("payouts task", () => {
  it("lists the amounts that each contract owes an address in each token", async () => {
    const { token, amounts, to } = await loadFixture(owing);
    expect(await amounts()).to.deep.equal([5n, 3n, 7n, 70n]);
    expect(await amounts({ token: await token.getAddress() })).to.deep.equal([3n, 70n]);
    expect(await amounts({ from: to })).to.deep.equal([]);
  });

  it("finds a token that appears only in logs older than 30 days if --all is given", async () => {
    const { amounts } = await loadFixture(owing);
    await time.increase(31 * 86_400);
    expect(await amounts()).to.deep.equal([5n, 7n]);
    expect(await amounts({ all: true })).to.deep.equal([5n, 3n, 7n, 70n]);
  });

  it("withdraws all owed amounts with --withdraw", async () => {
    const { token, amounts, to } = await loadFixture(owing);
    await amounts({ withdraw: true, to });
    expect([await ethers.provider.getBalance(to), await token.balanceOf(to)]).to.deep.equal([12n, 73n]);
    expect(await amounts()).to.deep.equal([]);
  });

  it("ends with the total of each token that it has paid", async () => {
    const { token, amounts, to } = await loadFixture(owing);
    const { lines } = await recordingSay(() => amounts({ withdraw: true, to, quiet: false }));
    const [native, tokens] = lines.at(-1)?.split(", ") ?? [];
    expect(native).to.contain(`${formatEther(12)} BNB`);
    expect(tokens).to.contain(formatUnits(73, await token.decimals()));
  });

  it("still withdraws the other amounts if one token's transfer fails, then throws, and withdraws the rest on a later run", async () => {
    const { token, amounts, to } = await loadFixture(owing);
    await token.setReturnsFalse(true);
    await errorMessageOf(amounts({ withdraw: true, to }));
    expect(await ethers.provider.getBalance(to)).to.equal(12n);
    expect(await amounts()).to.deep.equal([3n, 70n]);

    await token.setReturnsFalse(false);
    await amounts({ withdraw: true, to });
    expect(await token.balanceOf(to)).to.equal(73n);
  });

  it("shows a token's amounts in base units if it reports more decimals than can be formatted", async () => {
    const { token, amounts } = await loadFixture(owing);
    const address = await token.getAddress();
    await setCode(address, TOO_MANY_DECIMALS_CODE);
    const { lines } = await recordingSay(() => amounts({ quiet: false }));
    expect(lines).to.include(`  3 units of ${address} from sessions`);
  });

  it("skips a token that needs too much gas, even with a low balance, unless --token names it", async () => {
    const { token, amounts, to } = await loadFixture(owing);
    const { deployer } = await parts();
    const address = await token.getAddress();
    await setCode(address, EXPENSIVE_CODE);
    const { maxFeePerGas } = await ethers.provider.getFeeData();
    await setBalance(await deployer.getAddress(), 1_000_000n * maxFeePerGas!);
    expect(await errorMessageOf(amounts({ withdraw: true, to }))).to.contain("--token");
    expect(await ethers.provider.getBalance(to)).to.equal(12n);
    expect(await amounts()).to.deep.equal([3n, 70n]);

    await setBalance(await deployer.getAddress(), parseEther("1"));
    await amounts({ withdraw: true, to, token: address });
    expect(await amounts()).to.deep.equal([]);
  });
});
