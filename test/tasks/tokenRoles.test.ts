import { expect } from "chai";
import { ethers } from "hardhat";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { ZeroAddress, parseEther, toBeHex } from "ethers";
import type { TokenStatus } from "../../tasks/qsc/show";
import type { Renounced } from "../../tasks/qsc/renounce";
import { UNLIMITED } from "../support/contracts/qsc";
import { accountOf } from "../support/localAccounts";
import { afresh, errorMessageOf, recordingSay, run, running } from "./support";

const ISSUER = accountOf(0).address;
const HOLDER = accountOf(11).address;
const STRANGER = toBeHex(0x1234, 20);
const token = "GAME";

/** Creates a token from the first account, and returns the tasks that act on it. */
async function created(changes: object = {}) {
  const { file, deployment } = await afresh(running);
  await run(file, "qsc:certify", { from: "1", issuer: ISSUER });
  await run(file, "qsc:create", { name: "Game", symbol: token, adminDelay: "60", ...changes });
  const qsc = await ethers.getContractAt("QSC", await deployment.qscFactory.tokenOf(token));
  const act = <Result>(name: string, args: object = {}): Promise<Result> => run(file, name, { token, ...args });
  const renounce = (args: object = {}): Promise<Renounced> => act("qsc:renounce", args);
  const show = (args: object = {}): Promise<TokenStatus> => act("qsc:show", args);
  const reachLastStep = async (): Promise<void> => {
    expect(await renounce()).to.deep.equal({ step: "linker" });
    expect(await renounce()).to.deep.equal({ step: "begun" });
    expect(await renounce()).to.deep.equal({ step: "waiting" });
    await time.increase(61);
  };
  return { qsc, act, renounce, show, reachLastStep };
}

/** Runs an action against an endpoint that has pruned its logs, and does not say so. */
async function withPrunedLogs(action: () => Promise<void>): Promise<void> {
  const { provider } = ethers;
  const { send } = provider;
  provider.send = (method, params) =>
    method === "eth_getLogs" ? Promise.resolve([]) : send.call(provider, method, params);
  try {
    await action();
  } finally {
    provider.send = send;
  }
}

const rolesIn = (message: string): readonly string[] => message.match(/(?<=qsc:renounce .* --role )\w+/g) ?? [];

describe("qsc:create", () => {
  it("grants no freezer by default, so that qsc:freeze fails until the admin names one", async () => {
    const { act, show } = await created();
    const freeze = { account: HOLDER, amount: "1" };
    expect((await show()).roles).to.deep.include({ freezer: [] });
    expect(await errorMessageOf(act("qsc:freeze", freeze))).to.contain("qsc:grant");
    await act("qsc:grant", { role: "freezer", account: ISSUER });
    expect(await act("qsc:freeze", freeze)).to.include({ frozen: parseEther("1") });
  });
});

describe("qsc:renounce", () => {
  it("rejects the last step until the admin has given up each of its other roles, and then leaves it none", async () => {
    const { qsc, renounce, show, reachLastStep } = await created({ freezer: ISSUER });
    await reachLastStep();
    const roles = rolesIn(await errorMessageOf(renounce()));
    expect(roles).to.deep.equal(["banker", "freezer", "pauser"]);
    expect((await show()).roles).to.deep.include({ admin: [ISSUER], banker: [ISSUER] });
    for (const role of roles) await renounce({ role });
    expect(await renounce()).to.deep.equal({ step: "admin" });
    expect(await qsc.defaultAdmin()).to.equal(ZeroAddress);
    expect(await renounce()).to.deep.equal({ step: "done" });
    expect(Object.values((await show()).roles).flat()).to.deep.equal([]);
  });

  it("checks the admin's roles if another account prints the last step for it", async () => {
    const { renounce, reachLastStep } = await created();
    await reachLastStep();
    expect(rolesIn(await errorMessageOf(renounce({ from: "7" })))).to.deep.equal(["banker", "pauser"]);
  });

  it("does not report done to a freezer that has outlived the admin role, as in 3.0.0", async () => {
    const { qsc, renounce, reachLastStep } = await created({ freezer: ISSUER, home: "56" });
    await reachLastStep();
    await qsc.renounceRole(await qsc.DEFAULT_ADMIN_ROLE(), ISSUER);
    expect(rolesIn(await errorMessageOf(renounce()))).to.deep.equal(["freezer"]);
    await renounce({ role: "freezer" });
    expect(await renounce()).to.deep.equal({ step: "done" });
  });

  it("keeps the last freezer until every balance is unfrozen", async () => {
    const { qsc, act, renounce } = await created({ freezer: ISSUER });
    await qsc.setFrozenTokens(HOLDER, parseEther("2.5"));
    await act("qsc:grant", { role: "freezer", account: HOLDER });
    expect(await renounce({ role: "freezer", from: "11" })).to.deep.equal({ step: "role" });
    const message = await errorMessageOf(renounce({ role: "freezer" }));
    expect(message).to.contain(`--account ${HOLDER} --amount 2.5`);
    await act("qsc:unfreeze", { account: HOLDER, amount: "2.5" });
    expect(await renounce({ role: "freezer" })).to.deep.equal({ step: "role" });
  });

  it("keeps the freezer if the logs cannot show whether balances are frozen, even with --without-logs", async () => {
    const { renounce } = await created({ freezer: ISSUER });
    await withPrunedLogs(async () => {
      expect(await errorMessageOf(renounce({ role: "freezer", withoutLogs: true }))).to.contain("logs");
    });
  });

  it("keeps the admin while balances are frozen and nobody else could appoint a freezer", async () => {
    const { act, renounce, reachLastStep } = await created({ freezer: ISSUER, pauser: STRANGER, home: "56" });
    await act("qsc:freeze", { account: HOLDER, amount: "1" });
    await act("qsc:revoke", { role: "freezer", account: ISSUER });
    await reachLastStep();
    expect(await errorMessageOf(renounce())).to.contain(HOLDER);
  });

  it("rejects --role for a role that the sender lacks, for the admin role, and for the pauser of a paused token", async () => {
    const { qsc, renounce } = await created();
    await qsc.pause();
    expect(await errorMessageOf(renounce({ role: "freezer" }))).to.contain("qsc:show");
    expect(await errorMessageOf(renounce({ role: "pauser" }))).to.contain("--unpause");
    expect(await errorMessageOf(renounce({ role: "admin" }))).to.contain("--role");
  });

  it("lists the token's linked chains, waits while an inbound limit change is pending, and stops renouncing with --cancel", async () => {
    const { qsc, renounce } = await created({ adminDelay: "86400" });
    await qsc.link(999, STRANGER, { capacity: parseEther("77"), window: 5 });

    const { lines } = await recordingSay(() => renounce({ quiet: false }));
    expect(lines.join("\n")).to.contain(STRANGER).and.contain("77.0 GAME");
    expect(await renounce()).to.deep.equal({ step: "waiting" });
    await time.increase(86_400);
    expect(await renounce()).to.deep.equal({ step: "begun" });
    expect(await renounce({ cancel: true })).to.deep.equal({ step: "cancelled" });
    expect((await qsc.pendingDefaultAdmin()).schedule).to.equal(0n);
    await qsc.beginDefaultAdminTransfer(STRANGER);
    expect(await errorMessageOf(renounce({ cancel: true }))).to.contain("--cancel");
  });
});

describe("qsc:show", () => {
  it("shows the supply, the cap and whether the token is paused", async () => {
    const { qsc, show } = await created({ cap: "1000", decimals: "0" });
    expect(await show()).to.deep.include({ supply: 0n, cap: 1_000n, paused: false });
    await qsc.issue(HOLDER, 7);
    await qsc.pause();
    const { lines, ...shown } = await recordingSay(() => show({ quiet: false }));
    expect(shown).to.deep.include({ supply: 7n, issued: 7n, cap: 1_000n, locked: undefined, paused: true });
    expect(lines.join()).to.contain("PAUSED");
  });

  it("lists the present members of each role, the next admin and the links", async () => {
    const { qsc, renounce, show } = await created();
    await qsc.grantRole(await qsc.LINKER_ROLE(), STRANGER);
    const counterpart = toBeHex(0x5678, 20);
    await qsc.link(999, counterpart, UNLIMITED);
    await qsc.beginDefaultAdminTransfer(HOLDER);
    await renounce({ role: "banker" });
    const { lines, roles: members } = await recordingSay(() => show({ quiet: false }));
    expect(members).to.deep.equal({
      admin: [ISSUER],
      nextAdmin: [HOLDER],
      banker: [],
      freezer: [],
      linker: [ISSUER, STRANGER],
      pauser: [ISSUER],
    });
    expect(lines.join("\n")).to.contain(counterpart);
  });

  it("fails if the logs are incomplete, and with --without-logs claims of no role that nobody has it", async () => {
    const { show } = await created({ freezer: STRANGER });
    await withPrunedLogs(async () => {
      expect(await errorMessageOf(show())).to.contain("--without-logs");
      const { lines, roles: members } = await recordingSay(() => show({ withoutLogs: true, quiet: false }));
      expect(members).to.deep.include({ banker: [ISSUER] });
      expect(lines.join("\n")).to.contain("freezer: unknown").and.not.contain("nobody");
    });
  });
});
